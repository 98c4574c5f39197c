/** An article that a query names; `law` is empty where it names none. */
export interface Citation { law: string, number: number }

const numeral = '[\\d零〇一二两三四五六七八九十百千]+'
const articlePattern = new RegExp(`(?:第(${numeral})|(\\d+))条(?!例)(?:第?[(]?${numeral}[)]?[款项])*`, 'g')
const placeValues: Record<string, number> = { 十: 10, 百: 100, 千: 1000 }

/** The longest range of articles that is expanded. No law has more articles between two that are cited together. */
const longestRun = 50

/** Parses a number such as 一千一百零七 or 1107. */
export function numberOf(text: string) {
  if (/^\d+$/.test(text)) return Number(text)
  let [sum, digit] = [0, 0]
  for (const sign of text.replace('两', '二').replace('〇', '零')) {
    const place = placeValues[sign]
    if (place) [sum, digit] = [sum + (digit || 1) * place, 0]
    else digit = digit * 10 + '零一二三四五六七八九'.indexOf(sign)
  }
  return sum + digit
}

/** Normalises a law's name for comparison. */
export const nameKey = (name: string) => name.normalize('NFKC').replace(/中华人民共和国|[《》\s]/g, '').replace(/^(?:[、,;。和及与]|以及)+/, '')

/** The articles in `排污许可管理条例第十七条、第十八条`, `《行政处罚法》第42条第1款` or `法典第九条至第十一条`. */
export function citationsIn(query: string): Citation[] {
  const [text, citations] = [query.normalize('NFKC'), [] as Citation[]]
  let from = 0
  for (const match of text.matchAll(articlePattern)) {
    const [before, number, last] = [nameKey(text.slice(from, match.index)), numberOf(match[1] ?? match[2]!), citations[citations.length - 1]]
    const isRange = last && /^[至到~-]$/.test(before)
    const law = (isRange ? '' : before) || (last?.law ?? '')
    if (isRange && number - last.number <= longestRun) for (let between = last.number + 1; between < number; between++) citations.push({ law, number: between })
    citations.push({ law, number })
    from = match.index + match[0].length
  }
  return citations
}
