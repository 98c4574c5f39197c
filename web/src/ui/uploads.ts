import { computed, inject, onBeforeUnmount, onDeactivated, provide, shallowReactive, type ComputedRef, type InjectionKey, type Ref } from 'vue'
import { confirmAction } from './feedback'
import { useUnloadWarning } from './useUnloadWarning'

/** Files that the server or the form does not have yet. */
export interface Pending {
  /** The number of files still uploading. */
  going: number
  /** The number of refused or interrupted files, to be sent again or removed. */
  failed: number
  /** Stored, but not yet added to what is being written. */
  unused?: number
  /** Non-zero if there is typed text that no draft stores. */
  typed?: number
}

const uploadsKey: InjectionKey<Set<Readonly<Ref<Pending>>>> = Symbol('uploads')

/** Reports a control's pending uploads to the form, dialog and page around it. */
export function reportUploads(pending: Readonly<Ref<Pending>>) {
  const parentReports = inject(uploadsKey, undefined)
  parentReports?.add(pending)
  onBeforeUnmount(() => parentReports?.delete(pending))
}

/** Sums the pending uploads of the controls below the calling component, and reports the sum to its ancestors too. */
export function gatherUploads(): ComputedRef<Required<Pending>> {
  const childReports = shallowReactive(new Set<Readonly<Ref<Pending>>>())
  const sum = (what: keyof Pending) => [...childReports].reduce((all, one) => all + (one.value[what] ?? 0), 0)
  const pending = computed(() => ({ going: sum('going'), failed: sum('failed'), unused: sum('unused'), typed: sum('typed') }))
  reportUploads(pending)
  provide(uploadsKey, childReports)
  return pending
}

/** Why nothing can be submitted now; empty when it can. */
export const heldBack = ({ going, failed, unused }: Pending) => [
  going ? `${going} 个文件正在上传` : '', failed ? `${failed} 个文件上传失败，请重传或移除` : '', unused ? `${unused} 个文件已上传，尚未加入` : '',
].filter(Boolean).join('；')

/** Asks for confirmation before closing something that has running uploads or typed text that would be lost. */
export async function mayClose({ going, typed }: Pending) {
  if (going > 0) return confirmAction(`${going} 个文件正在上传，关闭后将不会保存。`, '关闭')
  return !typed || confirmAction('填写的内容尚未提交，关闭后将丢失。', '关闭')
}

/** Closing of a dialog, drawer or panel with a form: for its 取消 and for its `before-close`. One that `floats` goes with its page, unless it holds input. */
export function useClosing(close: () => void, floats = true) {
  const pending = gatherUploads()
  useUnloadWarning(() => pending.value.typed > 0)
  onDeactivated(() => { if (floats && !Object.values(pending.value).some(Boolean)) close() })
  return async () => { if (await mayClose(pending.value)) close() }
}
