"""The lists of learning management systems (LMS): their layouts, and the learners and rules in them."""
