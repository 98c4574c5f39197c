import type { Schemas } from '@/api/served'
import { clockText } from '../notebook/sentences'
import { relationOf, signersOf, type Serving, type Signing } from './signing'

// A4 at 200 dots an inch. A receipt with more content is made longer.
const [width, minHeight, left, middle, right, pitch, padding] = [1654, 2339, 130, 400, 1524, 52, 22]
const font = (size: number) => `${size}px FangSong, "Songti SC", "Noto Serif CJK SC", serif`

interface Row { label: string, text: string, pictures?: string[], high?: number }

function rowsOf(paper: Serving, it: Signing, me: string, cardOf: (name: string) => string | undefined): Row[] {
  const signers = signersOf(it, me)
  const [otherSigners, officers] = [signers.slice(0, -2), signers.slice(-2)]
  return [
    { label: '案由', text: paper.matter },
    { label: '送达文书', text: `《${paper.sheet.title}》${paper.sheet.number ?? ''}` },
    { label: '受送达人', text: paper.party },
    { label: '送达方式', text: it.left ? '留置送达' : '直接送达' },
    { label: '送达时间', text: clockText(it.at!) },
    { label: '送达地点', text: [it.place, it.fix].filter(Boolean).join('\n') },
    { label: it.left ? '拒收人' : '收件人', text: `${it.receiver}（${relationOf(it)}）` },
    ...it.left ? [{ label: '拒收理由', text: it.reason }] : [],
    ...otherSigners.map(one => ({
      label: `${one.role}签名`, text: (it.left ? `${one.name}（${it.witnessOf}）\n` : '') + one.says, pictures: it.marks.slice(0, 1), high: 170,
    })),
    ...it.left && it.photos.length > 0 ? [{ label: '送达过程', text: '送达人现场拍摄：', pictures: it.photos, high: 480 }] : [],
    {
      label: '送达人签名', pictures: it.marks.slice(-2), high: 140,
      text: [officers[0]!.says, ...officers.map(({ name }) => `${name}（执法证号：${cardOf(name) ?? '未登记'}）`)].join('\n'),
    },
    { label: '备注', text: '本回证在执法手机上当场签名。' },
  ]
}

function wrapText(pen: CanvasRenderingContext2D, text: string) {
  const lines = ['']
  for (const sign of text) {
    if (sign === '\n' || pen.measureText(lines[lines.length - 1] + sign).width > right - middle - 2 * padding) lines.push('')
    if (sign !== '\n') lines[lines.length - 1] += sign
  }
  return lines
}

async function drawReceipt(agency: string, rows: Row[]) {
  const canvas = document.createElement('canvas')
  const pen = Object.assign(canvas.getContext('2d')!, { font: font(36) })
  const laidOutRows = rows.map(row => ({ ...row, lines: wrapText(pen, row.text) }))
  const heightOf = (row: typeof laidOutRows[number]) => row.lines.length * pitch + (row.high ?? 0) + 2 * padding
  let top = 320
  Object.assign(canvas, { width, height: Math.max(minHeight, laidOutRows.reduce((sum, row) => sum + heightOf(row), top + 120)) })
  Object.assign(pen, { fillStyle: '#fff' }).fillRect(0, 0, width, canvas.height)
  Object.assign(pen, { fillStyle: '#000', font: font(58), textAlign: 'center', textBaseline: 'middle', lineWidth: 2 })
  pen.fillText(agency, width / 2, 160, right - left)
  pen.fillText('送达回证', width / 2, 245)
  Object.assign(pen, { font: font(36), textAlign: 'left' })
  for (const row of laidOutRows) {
    const height = heightOf(row)
    pen.strokeRect(left, top, middle - left, height)
    pen.strokeRect(middle, top, right - middle, height)
    pen.fillText(row.label, left + padding, top + height / 2)
    for (const [at, line] of row.lines.entries()) pen.fillText(line, middle + padding, top + padding + (at + 0.5) * pitch)
    for (const [at, src] of (row.pictures ?? []).entries()) {
      const [picture, room] = [Object.assign(new Image(), { src }), (right - middle - padding) / row.pictures!.length]
      await picture.decode()
      const scale = Math.min((room - padding) / picture.width, row.high! / picture.height)
      pen.drawImage(picture, middle + padding + at * room, top + padding + row.lines.length * pitch, picture.width * scale, picture.height * scale)
    }
    top += height
  }
  return canvas.toDataURL('image/jpeg', 0.85).split(',')[1]!
}

/** Builds the 送达回证 once everybody has signed: its facts, and one sheet that holds the text, signatures and photos together. */
export async function receiptOf(paper: Serving, it: Signing, me: string, cardOf: (name: string) => string | undefined): Promise<Schemas['SignedReceipt']> {
  return {
    at: it.at!, place: it.place, receiver: it.receiver, relation: relationOf(it), officers: [me, it.colleague],
    refusalReason: it.left ? it.reason : null, witness: it.left && it.witness ? `${it.witness}（${it.witnessOf}）` : null, photos: it.left ? it.photos.length : 0,
    sheet: await drawReceipt(paper.sheet.agency, rowsOf(paper, it, me, cardOf)),
  }
}
