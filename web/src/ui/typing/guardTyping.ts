import { readNumber, readTime, type TimeKind } from './readTyped'
import { anyRefused, type Field, refuse, release } from './refusals'

type Kind = TimeKind | 'number'

const advice: Record<Kind, string> = {
  date: '不是完整、存在的日期，请照 2026-03-02 填写',
  datetime: '不是完整、存在的时间，请照 2026-03-02 07:00 填写',
  month: '不是完整、存在的月份，请照 2026-03 填写',
  time: '不是存在的时刻，请照 07:00 填写',
  number: '不是数字，请照 32000 或者 1200.50 填写，不带“万”和单位',
}

/** What a field showed before the typing that is not yet judged. */
const earlier = new WeakMap<Field, string>()
/** Comparisons of what was typed with what the component kept; they wait until it has finished. */
const checks = new Map<Field, () => void>()
let roomToCompose = Infinity

const fieldOf = ({ target }: Event) => (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement ? target : undefined)
const read = (text: string, kind: Kind) => (kind === 'number' ? readNumber(text) : readTime(text, kind))
const roomIn = (field: Field) =>
  (field.maxLength > 0 ? field.maxLength - field.value.length + (field.selectionEnd ?? 0) - (field.selectionStart ?? 0) : Infinity)

function kindOf(field: Field): Kind | undefined {
  if (field.closest('.el-input-number, [data-number]')) return 'number'
  if (field.closest('.el-picker-panel')) return field.placeholder.includes('日期') ? 'date' : 'time'
  return /el-date-editor--(datetime|date|month|time)/.exec(field.closest('.el-date-editor')?.className ?? '')?.[1] as TimeKind | undefined
}

function stop(event: Event) {
  event.preventDefault()
  event.stopImmediatePropagation()
}

function write(field: Field, text: string, kind: Kind) {
  if (field.value === text) return
  field.value = text
  field.dispatchEvent(new Event('input', { bubbles: true }))
  // The browser sends no change for what a script wrote, and the number input waits for one.
  if (kind === 'number') field.dispatchEvent(new Event('change', { bubbles: true }))
}

function outOfBounds(field: Field, value: number) {
  const [min, max] = [field.getAttribute('min'), field.getAttribute('max')]
  if (min && value < Number(min)) return `太小，最小是 ${min}`
  return max && value > Number(max) ? `太大，最大是 ${max}` : undefined
}

/** Runs before the component reads the text. The component gets a form that it cannot misread, or its earlier text. False when the text is refused. */
function judge(field: Field): boolean {
  const [kind, before, typed] = [kindOf(field), earlier.get(field), field.value.trim()]
  earlier.delete(field)
  if (!kind || before === undefined || !typed) return true
  const say = (why: string) => refuse(field, `“${typed}”${why}。这一栏现在是${field.value ? `“${field.value}”` : '空的'}，`)
  const meant = read(typed, kind)
  const fault = meant === undefined ? advice[kind] : kind === 'number' ? outOfBounds(field, Number(meant)) : undefined
  write(field, fault ? before : meant!, kind)
  if (fault) {
    say(fault)
    return false
  }
  // The component itself rounds numbers, and drops days that are barred or in the wrong order.
  checks.set(field, () => {
    const kept = read(field.value, kind)
    if (kind === 'number') { if (kept && Number(kept) !== Number(meant)) say('不合这一栏的位数或者间隔') }
    else if (field.value === before && kept?.slice(0, 16) !== meant?.slice(0, 16)) say('不在可以选择的范围内')
  })
  return true
}

function runChecks() {
  for (const [field, check] of checks) {
    if ((field.closest('.el-date-editor') ?? field).contains(document.activeElement)) continue
    checks.delete(field)
    if (field.isConnected) check()
  }
}

function sayCut(field: Field, text: string, room: number) {
  const lost = text.replace(/\r\n/g, '\n').length - room
  if (text && lost > 0) setTimeout(() => refuse(field, `最多 ${field.maxLength} 个字，刚才输入的最后 ${lost} 个字没有写进去。`))
}

function beforeInput(event: InputEvent) {
  const field = fieldOf(event)
  if (!field) return
  release(field)
  checks.delete(field)
  if (kindOf(field) && !earlier.has(field)) earlier.set(field, field.value)
  if (!event.isComposing) sayCut(field, event.data ?? '', roomIn(field))
}

function leave(event: Event) {
  const field = fieldOf(event)
  if (!field) return
  judge(field)
  if (event.type !== 'blur') return
  // The browser's own date field shows an impossible day, and holds nothing.
  if (field.validity.badInput) refuse(field, '没有填完整，或者没有这一天。')
  setTimeout(runChecks)
}

function keyDown(event: KeyboardEvent) {
  const [field, enter] = [fieldOf(event), event.key === 'Enter' || event.code === 'Enter' || event.code === 'NumpadEnter']
  if (!field) return
  // Enter and Escape belong to the input method while it composes. Safari says so by the code 229 alone.
  if (event.isComposing || event.keyCode === 229) { if (enter || event.code === 'Escape') event.stopImmediatePropagation() }
  else if (enter && !judge(field)) stop(event)
}

function holdBack(event: Event) {
  if (event.type === 'click') {
    const button = event.target instanceof Element ? event.target.closest('button') : null
    if (!button || button.closest('.typing-refusals, .el-picker-panel, .el-dialog__headerbtn, .el-drawer__close-btn')) return
    if (button.textContent?.trim() === '取消') return
    // The question whether to close the form, and the cover of a locked page, submit nothing of it.
    if (button.closest('.el-message-box, .page-lock')?.querySelector('[data-refused]') === null) return
  }
  // Enter in a field, or a tap on a phone, submits without leaving the field.
  const active = document.activeElement
  if (active instanceof HTMLInputElement && kindOf(active) === 'number') {
    checks.get(active)?.()
    checks.delete(active)
    judge(active)
  }
  runChecks()
  if (anyRefused()) stop(event)
}

/**
 * Keeps typed days, numbers and long texts from turning into something else without a word, in every field of the page. Element Plus has no hook for
 * its lenient parsing, so this listens in the capture phase, ahead of the components. Returns what ends it.
 */
export function guardTyping(): () => void {
  const ends = [
    on('beforeinput', beforeInput), on('change', leave), on('blur', leave), on('keydown', keyDown), on('click', holdBack), on('submit', holdBack),
    on('compositionstart', event => { const field = fieldOf(event); roomToCompose = field ? roomIn(field) : Infinity }),
    on('compositionend', event => { const field = fieldOf(event); if (field) sayCut(field, event.data, roomToCompose) }),
  ]
  return () => ends.forEach(end => end())
}

function on<Name extends keyof DocumentEventMap>(name: Name, hear: (event: DocumentEventMap[Name]) => void) {
  document.addEventListener(name, hear, true)
  return () => document.removeEventListener(name, hear, true)
}
