"""The data of questions about a user's own objects, and the marking of answers. `notebook/lab/quiz/` makes them."""
