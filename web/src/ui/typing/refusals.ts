import './refusals.css'

export type Field = HTMLInputElement | HTMLTextAreaElement

const refused = new Map<Field, { left: string, line: HTMLElement }>()
const notice = Object.assign(document.createElement('div'), { className: 'typing-refusals' })
notice.setAttribute('role', 'alert')
let timer: ReturnType<typeof setInterval> | undefined

/** Says why a field does not hold what was typed. The sentence stays until the field changes or the person confirms that he has read it. */
export function refuse(field: Field, why: string) {
  release(field)
  const label = field.getAttribute('aria-label') ?? field.labels?.[0]?.textContent?.replace(/必填$/, '').trim()
  const line = Object.assign(document.createElement('p'), { textContent: `${label ? `${label}：` : ''}${why}改正或者点“知道了”以后才能提交。` })
  line.append(Object.assign(document.createElement('button'), { type: 'button', textContent: '知道了', onclick: () => release(field) }))
  refused.set(field, { left: field.value, line })
  field.setAttribute('data-refused', '')
  notice.append(line)
  document.body.append(notice)
  // A day that is picked in the calendar, or a form that closes, sends no event to the field.
  timer ??= setInterval(anyRefused, 300)
}

export function release(field: Field) {
  refused.get(field)?.line.remove()
  refused.delete(field)
  field.removeAttribute('data-refused')
  if (refused.size > 0) return
  notice.remove()
  clearInterval(timer)
  timer = undefined
}

/** Drops the refusals that are over, and says whether any is left. */
export function anyRefused(): boolean {
  for (const [field, { left }] of refused) if (!field.isConnected || field.value !== left) release(field)
  return refused.size > 0
}
