# Mutants of exam tasks that rightly keep all points, by task, with the reason. See tools/mutate_exam_tasks.py.
