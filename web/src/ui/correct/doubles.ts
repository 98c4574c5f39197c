import { ElMessageBox } from 'element-plus'
import { h } from 'vue'
import 'element-plus/es/components/message-box/style/css'
import { call } from '@/api/client'
import { Problem } from '@/api/problem'
import { plainText, shortText } from '../format'

/** The paths at which a matter is registered, each with the server's name for its type. */
const typeByPath: Record<string, string> = { '/api/complaints': 'complaint', '/api/clues': 'clue', '/api/tasks': 'task', '/api/problems': 'problem' }

const excerptOf = (text?: string | null) => plainText(text ?? '').slice(0, 80)

/** Before a matter is registered, shows its possible duplicates. If the user continues, it is registered; otherwise the form stays as it is. */
export async function askForDoubles(path: string, body: unknown) {
  const type = typeByPath[path]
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
  // The check is only advisory: if it fails, registration continues.
  const duplicates = await call('POST', '/api/corrections/doubles', { type, matter }).catch(() => [])
  if (duplicates.length === 0) return
  const message = h('div', duplicates.map(one => h('p', { style: { marginBottom: '8px' } }, [
    h('a', { href: one.path, target: '_blank', rel: 'noopener' }, one.number),
    `（${one.state}，${shortText(one.at)}）`,
    h('br'),
    excerptOf(one.matter.text),
  ])))
  const title = type === 'task' ? '该企业有尚未开展的检查任务，可合并检查' : '可能已登记过'
  const isConfirmed = await ElMessageBox.confirm(message, title, { confirmButtonText: '仍然登记', cancelButtonText: '暂不登记', type: 'warning' })
    .then(() => true, () => false)
  if (!isConfirmed) throw new Problem(422, 'likely-double', '尚未登记', `可能与${duplicates[0]!.number}重复。核对后可再提交。`)
}
