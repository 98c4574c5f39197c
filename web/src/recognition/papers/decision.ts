// A scanned notice or decision for 文书核查. The person confirms what the check computes with: numbers, amounts, articles, dates and periods.
import { type Proposal, confirmedOf, propose } from '../confirm/proposal'
import { type Box, groupRows, heightOf, joinBoxes, widthOf } from '../page'
import type { PageText } from '../table'
import { doubtCode } from './businessLicence'
import { checkDay, readDay } from './fields'

const numeral = '[\\d〇零一二三四五六七八九十百千两]+'
const shapes: [label: string, shape: RegExp][] = [
  ['文号', /(?<=[环罚告字])[〔[【(（]?20\d\d[〕\]】)）]?[\d-]+号/g],
  ['统一社会信用代码', /(?<=信用代码[:：]?)[A-Z\d]{17,19}/g],
  ['金额', /\d[\d,，.]*万?元|(?<=[¥￥])\d[\d,，.]*\d(?![\d,，.]*万?元)|[壹贰叁肆伍陆柒捌玖拾][零壹贰叁肆伍陆柒捌玖拾佰仟万]*[元圆]/g],
  ['条款', new RegExp(`第${numeral}条(?:第${numeral}款)?(?:第[（(]?${numeral}[）)]?项)?`, 'g')],
  ['日期', /20\d\d年\d\d?月\d\d?日/g],
  ['期限', new RegExp(`${numeral}(?:个工作日|日|个月)内`, 'g')],
]

interface Character { sign: string, page: number, box?: Box }

/** Lists the characters with their estimated places. A row that reaches the right margin goes on in the next. */
function listCharacters(pages: PageText[]): Character[] {
  return pages.flatMap(({ number: page, lines }) => {
    const margin = Math.max(...lines.map(line => line.box.right))
    return groupRows(lines).filter(row => !/^[-—\s]*(\d+|第\d+页.*)[-—\s]*$/.test(row.map(line => line.text).join(''))).flatMap(row => {
      const characters = row.flatMap(({ text, box }) => {
        const signs = text.replace(/\s/g, '').split('')
        const widths = signs.map(sign => (sign < '\u0100' ? 0.55 : 1))
        const placeOf = (count: number) => box.left + widthOf(box) * sum(widths.slice(0, count)) / sum(widths)
        return signs.map((sign, at) => ({ sign, page, box: { ...box, left: placeOf(at), right: placeOf(at + 1) } }))
      })
      const last = row.at(-1)!
      const goesOn = last.box.right > margin - 1.2 * heightOf(last.box) && characters.length > 15 && !/[。：]$/.test(last.text)
      return goesOn ? characters : [...characters, { sign: '\n', page }]
    })
  })
}

const sum = (numbers: number[]) => numbers.reduce((all, each) => all + each, 0)

function findPlace(characters: Character[]): Proposal['place'] {
  const [{ page, box: first }] = characters
  const boxes = characters.flatMap(each => each.box ?? [])
  const widen = (some: Box[], box = joinBoxes(some)) => ({ ...box, left: box.left - heightOf(box), right: box.right + heightOf(box) })
  const [start, rest] = [boxes.filter(box => box.left >= first!.left), boxes.filter(box => box.left < first!.left)]
  return { page, box: widen(start), after: rest.length > 0 && characters.at(-1)!.page === page ? widen(rest) : undefined }
}

/** Each key is the position of the value in the text. */
export function proposeDecision(pages: PageText[]): Proposal[] {
  const characters = listCharacters(pages)
  const text = characters.map(each => each.sign).join('')
  return shapes
    .flatMap(([label, shape]) => [...text.matchAll(shape)].map(({ 0: read, index }) => ({ label, read, index })))
    .sort((one, other) => one.index - other.index)
    .filter((each, at, all) => at === 0 || all[at - 1].index + all[at - 1].read.length <= each.index)
    .map(({ label, read, index }) => {
      const isNoDay = label === '日期' && checkDay(readDay(read) || read)
      const doubt = label === '统一社会信用代码' ? doubtCode(read) : isNoDay ? { reason: '该日期不存在。', choices: [read] } : undefined
      const place = findPlace(characters.slice(index, index + read.length))
      // The thin brackets of a paper's number are often lost.
      const value = label === '文号' ? read.replace(/^\D?(\d{4})\D?/, '〔$1〕') : read
      return propose({ key: String(index), section: `第${place!.page}页`, label, read, value, place, doubt })
    })
}

/** The paper's text with the confirmed values. One that was not confirmed is blanked, so that nothing is judged by it. */
export function toDecisionText(pages: PageText[], proposals: Proposal[]) {
  const confirmed = new Set(confirmedOf(proposals))
  return proposals.reduceRight(
    (text, each) => text.slice(0, +each.key) + (confirmed.has(each) ? each.value : '□') + text.slice(+each.key + each.read.length),
    listCharacters(pages).map(each => each.sign).join(''),
  )
}
