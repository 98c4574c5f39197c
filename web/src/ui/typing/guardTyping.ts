import { readNumber, readTime, readYuan, type TimeKind } from './readTyped'
import { anyRefused, type Field, isNumberField, labelOf, refuse, release } from './refusals'

type Kind = TimeKind | 'number'

const advice: Record<Kind, string> = {
  date: '日期无效，请按 2026-03-02 的格式填写',
  datetime: '时间无效，请按 2026-03-02 07:00 的格式填写',
  month: '月份无效，请按 2026-03 的格式填写',
  time: '时刻无效，请按 07:00 的格式填写',
  number: '请填写数字，如 32000 或 1200.50，不带单位',
}

/** Each field's text before the typing that has not been validated yet. */
const textBefore = new WeakMap<Field, string>()
/** Pending comparisons of the typed text with the value that the component kept; they wait until the component has finished. */
const checks = new Map<Field, () => void>()
let roomToCompose = Infinity

const fieldOf = ({ target }: Event) => (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement ? target : undefined)
/** A field counts in yuan if its label says so or it has the class `money`. */
const isInYuan = (field: Field) => field.closest('.money') !== null || /[（，]元）/.test(labelOf(field) ?? '')
function parseTyped(field: Field, kind: Kind) {
  if (kind !== 'number') return readTime(field.value, kind)
  return isInYuan(field) ? readYuan(field.value) : readNumber(field.value)
}
const roomIn = (field: Field) =>
  (field.maxLength > 0 ? field.maxLength - field.value.length + (field.selectionEnd ?? 0) - (field.selectionStart ?? 0) : Infinity)

function kindOf(field: Field): Kind | undefined {
  if (isNumberField(field)) return 'number'
  if (field.closest('.el-picker-panel')) return field.placeholder.includes('日期') ? 'date' : 'time'
  return /el-date-editor--(datetime|date|month|time)/.exec(field.closest('.el-date-editor')?.className ?? '')?.[1] as TimeKind | undefined
}

function stopEvent(event: Event) {
  event.preventDefault()
  event.stopImmediatePropagation()
}

function setFieldText(field: Field, text: string, kind: Kind) {
  if (field.value === text) return
  field.value = text
  field.dispatchEvent(new Event('input', { bubbles: true }))
  // The browser fires no change event for text set by a script, and the number input waits for that event.
  if (kind === 'number') field.dispatchEvent(new Event('change', { bubbles: true }))
}

function outOfBounds(field: Field, value: number) {
  const [min, max] = [field.getAttribute('min'), field.getAttribute('max')]
  if (min && value < Number(min)) return `不得小于 ${min}`
  return max && value > Number(max) ? `不得大于 ${max}` : undefined
}

/** Runs before the component reads the text. The component gets a format that it cannot misread, or else its earlier day. A refused number
 * leaves its field empty, so that the earlier amount cannot be sent by mistake. Returns false when the text is refused. */
function validateField(field: Field): boolean {
  const [kind, before, typed] = [kindOf(field), textBefore.get(field), field.value.trim()]
  textBefore.delete(field)
  if (!kind || before === undefined || !typed) return true
  const refuseTyped = (why: string) => refuse(field, `“${typed}”${why}。该栏当前为${field.value ? `“${field.value}”` : '空的'}，`)
  const parsedText = parseTyped(field, kind)
  const fault = parsedText === undefined ? advice[kind] : kind === 'number' ? outOfBounds(field, Number(parsedText)) : undefined
  const fallback = kind === 'number' ? '' : before
  setFieldText(field, fault ? fallback : parsedText!, kind)
  if (fault) {
    refuseTyped(fault)
    return false
  }
  // The component itself rounds numbers, and drops days that are barred or in the wrong order.
  checks.set(field, () => {
    const keptValue = parseTyped(field, kind)
    if (kind === 'number') { if (keptValue && Number(keptValue) !== Number(parsedText)) refuseTyped('不符合该栏的位数或间隔要求') }
    else if (field.value === before && keptValue?.slice(0, 16) !== parsedText?.slice(0, 16)) refuseTyped('不在可选择的范围内')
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

function reportCutText(field: Field, text: string, room: number) {
  const lost = text.replace(/\r\n/g, '\n').length - room
  if (text && lost > 0) setTimeout(() => refuse(field, `最多 ${field.maxLength} 个字，超出的 ${lost} 个字未录入。`))
}

function beforeInput(event: InputEvent) {
  const field = fieldOf(event)
  if (!field) return
  release(field)
  checks.delete(field)
  if (kindOf(field) && !textBefore.has(field)) textBefore.set(field, field.value)
  if (!event.isComposing) reportCutText(field, event.data ?? '', roomIn(field))
}

function onLeave(event: Event) {
  const field = fieldOf(event)
  if (!field) return
  validateField(field)
  if (event.type !== 'blur') return
  // The browser's own date field shows an impossible day, and holds nothing.
  if (field.validity.badInput) refuse(field, '未填写完整，或日期不存在。')
  setTimeout(runChecks)
}

function keyDown(event: KeyboardEvent) {
  const [field, enter] = [fieldOf(event), event.key === 'Enter' || event.code === 'Enter' || event.code === 'NumpadEnter']
  if (!field) return
  // Enter and Escape belong to the input method while it composes. Safari says so by the code 229 alone.
  if (event.isComposing || event.keyCode === 229) { if (enter || event.code === 'Escape') event.stopImmediatePropagation() }
  else if (enter && !validateField(field)) stopEvent(event)
}

function blockIfRefused(event: Event) {
  if (event.type === 'click') {
    const button = event.target instanceof Element ? event.target.closest('button') : null
    if (!button || button.closest('.typing-refusals, .el-picker-panel, .el-dialog__headerbtn, .el-drawer__close-btn')) return
    if (button.textContent?.trim() === '取消') return
    // Buttons in the dialog that asks whether to close the form, and on the cover of a locked page, do not submit the form.
    if (button.closest('.el-message-box, .page-lock')?.querySelector('[data-refused]') === null) return
  }
  // Enter in a field, or a tap on a phone, submits without leaving the field.
  const active = document.activeElement
  if (active instanceof HTMLInputElement && kindOf(active) === 'number') {
    checks.get(active)?.()
    checks.delete(active)
    validateField(active)
  }
  runChecks()
  if (anyRefused()) stopEvent(event)
}

/** Stops typed days, numbers and long texts from being changed silently, in every field of the page. Element Plus has no hook for its lenient parsing, so this
 * listens in the capture phase, ahead of the components. Returns a function that removes the listeners. */
export function guardTyping(): () => void {
  const removers = [
    on('beforeinput', beforeInput), on('change', onLeave), on('blur', onLeave), on('keydown', keyDown), on('click', blockIfRefused),
      on('submit', blockIfRefused),
    on('compositionstart', event => { const field = fieldOf(event); roomToCompose = field ? roomIn(field) : Infinity }),
    on('compositionend', event => { const field = fieldOf(event); if (field) reportCutText(field, event.data, roomToCompose) }),
  ]
  return () => removers.forEach(end => end())
}

function on<Name extends keyof DocumentEventMap>(name: Name, listener: (event: DocumentEventMap[Name]) => void) {
  document.addEventListener(name, listener, true)
  return () => document.removeEventListener(name, listener, true)
}
