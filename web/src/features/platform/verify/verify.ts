import { get } from '@/api/client'
import { Problem, toProblem } from '@/api/problem'
import { readCheckpoint, signedByOneOf } from './checkpoint'
import { continues, fromBase64, leafHash, rootFrom, same, toHex } from './merkle'

/** One step of the verification, in words; `right` is true if it passed. */
export interface Step { title: string, detail: string, right: boolean }

export interface Entry { type: string, at: string, sha256: string, subject: string }

export interface Outcome { steps: Step[], entry?: Entry }

/** Fetches a plain-text response from the log. */
export async function text(path: string): Promise<string> {
  const answer = await fetch(path)
  if (!answer.ok) throw toProblem(answer.status, await answer.json().catch(() => undefined))
  return answer.text()
}

async function loadCheckpoint() {
  if (!globalThis.crypto?.subtle) throw new Problem(-1, 'no-crypto', '当前连接无法在浏览器中核验', '请用 https 地址打开本页，或下载证据包用离线核验工具核验。')
  const [note, keys] = await Promise.all([text('/api/log/checkpoint'), text('/api/log/keys')])
  const checkpoint = readCheckpoint(note)
  if (!checkpoint) throw new Problem(-1, 'checkpoint-form', '检查点格式不正确', '请稍后再试，或向发布单位反映。')
  const signed = await signedByOneOf(note, keys)
  const steps: Step[] = [{ title: '检查点签名', right: signed, detail: `日志 ${checkpoint.origin}，共 ${checkpoint.size} 条；签名${signed ? '与公布的公钥相符' : '与公布的公钥不符'}` }]
  return { keys, checkpoint, steps }
}

/** Verifies in the browser that the entry at `index` is in the log whose head is signed and, if a digest is given, that the entry contains that digest. */
export async function verify(index: number, digest?: string): Promise<Outcome> {
  const { checkpoint, steps } = await loadCheckpoint()

  const bytes = new TextEncoder().encode(await text(`/api/log/entry/${index}`))
  const entry = JSON.parse(new TextDecoder().decode(bytes)) as Entry
  const leaf = await leafHash(bytes)
  steps.push({ title: '条目', right: true, detail: `第 ${index} 条，${entry.at} 记入；叶校验值 ${toHex(leaf)}` })

  const { hashes } = await get('/api/log/proof/inclusion', { index, size: checkpoint.size })
  const root = await rootFrom(index, checkpoint.size, leaf, hashes.map(fromBase64))
  const isIncluded = root !== undefined && same(root, checkpoint.root)
  steps.push({ title: '包含证明', right: isIncluded,
    detail: `由条目经 ${hashes.length} 步推算出的树根${isIncluded ? '与检查点一致' : '与检查点不一致'}（${toHex(checkpoint.root).slice(0, 16)}…）` })

  if (digest) {
    const digestMatches = entry.sha256.toLowerCase() === digest.toLowerCase()
    steps.push({ title: '内容校验值', right: digestMatches, detail: digestMatches ? '条目中的校验值与所输入的校验值一致' : '条目中的校验值与所输入的校验值不一致' })
  }
  return { steps, entry }
}

/** Verifies in the browser that today's log begins with the log that a saved checkpoint signs. */
export async function verifyKept(pasted: string): Promise<Outcome> {
  const note = `${pasted.replaceAll('\r', '').trim()}\n`
  const saved = readCheckpoint(note)
  if (!saved) throw new Problem(-1, 'kept-form', '所填内容不是检查点', '请粘贴留存的全部文字，包括空行和以“—”开头的签名行。')
  const { keys, checkpoint, steps } = await loadCheckpoint()
  const signed = saved.origin === checkpoint.origin && await signedByOneOf(note, keys)
  steps.push({ title: '留存的检查点', right: signed, detail: `日志 ${saved.origin}，当时共 ${saved.size} 条；${signed ? '由公布的公钥签署' : '非该日志当前公布的公钥签署，或文字有出入'}` })
  if (!signed) return { steps }
  if (saved.size > checkpoint.size) return { steps: [...steps, { title: '一致性证明', right: false, detail: '当前日志短于当时的日志，曾被截短或回退' }] }
  const { hashes } = await get('/api/log/proof/consistency', { old: saved.size, new: checkpoint.size })
  const right = await continues(saved, checkpoint, hashes.map(fromBase64))
  const detail = right ? `当时的 ${saved.size} 条均保持原样，此后追加了 ${checkpoint.size - saved.size} 条` : '当前日志不是当时日志的延续，历史条目曾被改写'
  return { steps: [...steps, { title: '一致性证明', right, detail }] }
}
