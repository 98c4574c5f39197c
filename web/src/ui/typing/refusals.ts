import './refusals.css'

export type Field = HTMLInputElement | HTMLTextAreaElement

const refusedFields = new Map<Field, { left: string, line: HTMLElement }>()
const notice = Object.assign(document.createElement('div'), { className: 'typing-refusals' })
notice.setAttribute('role', 'alert')
let timer: ReturnType<typeof setInterval> | undefined

export const isNumberField = (field: Field) => field.closest('.el-input-number, [data-number]') !== null

export const labelOf = (field: Field) => field.getAttribute('aria-label') ?? field.labels?.[0]?.textContent?.replace(/必填$/, '').trim()

/** Shows why a field does not hold what was typed. The message stays until the field changes or the user acknowledges it. */
export function refuse(field: Field, why: string) {
  release(field)
  const label = labelOf(field)
  const line = Object.assign(document.createElement('p'), { textContent: `${label ? `${label}：` : ''}${why}改正或点击“知道了”后方可提交。` })
  line.append(Object.assign(document.createElement('button'), { type: 'button', textContent: '知道了', onclick: () => release(field) }))
  refusedFields.set(field, { left: field.value, line })
  field.setAttribute('data-refused', '')
  notice.append(line)
  document.body.append(notice)
  // Polls, because picking a day in the calendar or closing a form sends no event to the field.
  timer ??= setInterval(anyRefused, 300)
}

export function release(field: Field) {
  refusedFields.get(field)?.line.remove()
  refusedFields.delete(field)
  field.removeAttribute('data-refused')
  if (refusedFields.size > 0) return
  notice.remove()
  clearInterval(timer)
  timer = undefined
}

/** Removes the refusals of fields that have changed or gone, and returns whether any remain. The refusal of a number stays when the page
 * puts another number into the field, because the user did not choose that number. */
export function anyRefused(): boolean {
  for (const [field, { left }] of refusedFields) if (!field.isConnected || (field.value !== left && !isNumberField(field))) release(field)
  return refusedFields.size > 0
}
