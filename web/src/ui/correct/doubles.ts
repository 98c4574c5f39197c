import { ElMessageBox } from 'element-plus'
import { h } from 'vue'
import 'element-plus/es/components/message-box/style/css'
import { call } from '@/api/client'
import { Problem } from '@/api/problem'
import { plainText, shortText } from '../format'

/** The addresses at which a matter is entered, each with the kind that the server knows it by. */
const entries: Record<string, string> = { '/api/complaints': 'complaint', '/api/clues': 'clue', '/api/tasks': 'task', '/api/problems': 'problem' }

const linesOf = (text?: string | null) => plainText(text ?? '').slice(0, 80)

/** Before a matter is entered, shows those that it may repeat. Whoever goes on enters it; otherwise the form stays as it is. */
export async function askForDoubles(path: string, body: unknown) {
  const type = entries[path]
  if (!type || typeof body !== 'object' || body === null) return
  const field = (...names: string[]) =>
    names.map(name => (body as Record<string, unknown>)[name]).find((value): value is string => typeof value === 'string' && value !== '') ?? null
  const matter = {
    enterpriseId: field('enterpriseId'),
    division: field('division'),
    place: type === 'problem' ? field('target') : field('place'),
    text: field('text', 'content', 'matter'),
    outerNumber: field('outerNumber'),
  }
  // It is a hint: where it cannot be had, the entry goes on.
  const found = await call('POST', '/api/corrections/doubles', { type, matter }).catch(() => [])
  if (found.length === 0) return
  const message = h('div', found.map(one => h('p', { style: { marginBottom: '8px' } }, [
    h('a', { href: one.path, target: '_blank', rel: 'noopener' }, one.number),
    `（${one.state}，${shortText(one.at)}）`,
    h('br'),
    linesOf(one.matter.text),
  ])))
  const title = type === 'task' ? '这家企业已有没去的任务，可以一次检查' : '可能已经登记过'
  const goesOn = await ElMessageBox.confirm(message, title, { confirmButtonText: '仍然登记', cancelButtonText: '先不登记', type: 'warning' })
    .then(() => true, () => false)
  if (!goesOn) throw new Problem(422, 'likely-double', '尚未登记', `可能与${found[0]!.number}重复。核对后可以再提交。`)
}
