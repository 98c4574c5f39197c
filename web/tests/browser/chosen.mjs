// Which walks run. scripts/part-table.mjs says to which run each belongs.

/** The words by which walks are named, as in QINGJIAN_WALKS='keyboard|public'. */
export const words = (process.env.QINGJIAN_WALKS ?? '').split('|').filter(Boolean)

/** What file or name of a walk must contain: one of the words, or anything where there are none. */
export const chosen = words => new RegExp(words.map(word => word.replace(/\W/g, '\\$&')).join('|'))
