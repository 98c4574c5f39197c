import { computed, inject, onBeforeUnmount, provide, shallowReactive, type ComputedRef, type InjectionKey, type Ref } from 'vue'
import { confirmAction } from './feedback'

/** Files that the server or the form does not have yet. */
export interface Pending {
  /** On their way up. */
  going: number
  /** Refused or broken off; to be sent again or removed. */
  failed: number
  /** Stored, but not yet added to what is being written. */
  unused?: number
  /** Something was typed that no draft keeps. */
  typed?: number
}

const tie: InjectionKey<Set<Readonly<Ref<Pending>>>> = Symbol('uploads')

/** A control that sends files tells the form, dialog and page around it what is still missing. */
export function reportUploads(pending: Readonly<Ref<Pending>>) {
  const above = inject(tie, undefined)
  above?.add(pending)
  onBeforeUnmount(() => above?.delete(pending))
}

/** All that the controls below the calling component still miss; told further up as well. */
export function gatherUploads(): ComputedRef<Required<Pending>> {
  const below = shallowReactive(new Set<Readonly<Ref<Pending>>>())
  const sum = (what: keyof Pending) => [...below].reduce((all, one) => all + (one.value[what] ?? 0), 0)
  const pending = computed(() => ({ going: sum('going'), failed: sum('failed'), unused: sum('unused'), typed: sum('typed') }))
  reportUploads(pending)
  provide(tie, below)
  return pending
}

/** Why nothing can be submitted now; empty when it can. */
export const heldBack = ({ going, failed, unused }: Pending) => [
  going ? `${going} 个文件还在上传` : '', failed ? `${failed} 个文件没有传上，请重传或者移除` : '', unused ? `${unused} 个文件已传好，尚未加入` : '',
].filter(Boolean).join('；')

/** Asks before something is closed that files are still on their way to, or in which typed text would be lost. */
export async function mayClose({ going, typed }: Pending) {
  if (going > 0) return confirmAction(`${going} 个文件还在上传，现在关闭，这些文件不会保存。`, '关闭')
  return !typed || confirmAction('填写的内容尚未提交，现在关闭就会丢失。', '关闭')
}

/** Closing of a dialog, drawer or panel with a form: for its 取消 and for its `before-close`. */
export function useClosing(close: () => void) {
  const pending = gatherUploads()
  return async () => { if (await mayClose(pending.value)) close() }
}
