// The order of search results. Sphinx gives the same score to all pages that contain a word. Here, a page that repeats
// the word comes first, and long lists of names or changes come after the pages that explain them.
var Scorer = {
  title: 15,
  partialTitle: 7,
  term: 5,
  partialTerm: 2,

  score: ([page, , anchor, , score]) => {
    const query = new URLSearchParams(location.search).get("q") ?? "";
    if (page === `docs/api/${query.trim().replace("accord.", "")}`) return 40;
    const counts = WORD_COUNTS[page]; // from conf.py
    const stemmer = new Stemmer();
    const stems = splitQuery(query.toLowerCase())
      .filter((word) => !stopwords.has(word))
      .map((word) => stemmer.stemWord(word));
    const repeats = stems.map((stem) => (Object.hasOwn(counts, stem) ? Math.log2(counts[stem]) : 0));
    const total = score + (2 * repeats.reduce((sum, value) => sum + value, 0)) / Math.max(stems.length, 1);
    if (/^(CHANGELOG|CONTRIBUTING|(?!docs)\w+\/README|docs\/(upgrading|contents))$/.test(page)) return 0.3 * total;
    // The code of a recipe repeats words that the page does not explain.
    if (/^docs\/extending-/.test(page)) return 0.3 * total;
    // In the reference, the section on an entry is a good result, but the whole page is not.
    if (/^docs\/(api$|catalogue|columns|commands)/.test(page)) return anchor ? 1.5 * score : 0.4 * total;
    return /^docs\/api\//.test(page) ? 0.7 * total : total;
  },
};

// The excerpts come from the pages, which a browser does not let a script read from the disk.
if (location.protocol === "file:") DOCUMENTATION_OPTIONS.SHOW_SEARCH_SUMMARY = false;
