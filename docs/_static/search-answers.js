// Puts the sections that answer a question before Sphinx's own search results.
// Sphinx ranks whole pages, so "why is my pod pending" would find every page that mentions Pods.
// tools/sphinx_manual.py defines SEARCH_ANSWERS from the pages' `search` comments.
"use strict";

{
  const stemmer = new Stemmer();
  const stems = (text) => splitQuery(text.toLowerCase()).map((word) => stemmer.stemWord(word));
  const searchPages = Search._performSearch;

  Search._performSearch = (query, ...terms) => {
    const words = new Set(stems(query));
    const isAsked = (phrase) => stems(phrase).every((word) => words.has(word));
    const answers = SEARCH_ANSWERS.filter((answer) => answer.phrases.some(isAsked));
    const isAnswer = ([page, , anchor]) => answers.some((answer) => answer.page === page && answer.anchor === anchor);
    const others = searchPages(query, ...terms).filter((result) => !isAnswer(result));
    const first = answers.map(({ page, title, anchor }) => [page, title, anchor, null, 100, page, SearchResultKind.title]);
    // Sphinx displays the list from its end.
    return [...others, ...first.reverse()];
  };
}
