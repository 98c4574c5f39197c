import { ref, watch, type Ref } from 'vue'

let owner = 'nobody'

/** Set by the frame at sign-in: what is remembered belongs to one person. */
export function rememberFor(name: string) { owner = name }

const keyOf = (key: string) => `qj.${owner}.${key}`

/** Reads a value stored for this person in this browser; an unreadable value counts as missing. */
export function recall<T>(key: string): T | undefined {
  try {
    const text = localStorage.getItem(keyOf(key))
    return text === null ? undefined : JSON.parse(text) as T
  }
  catch {
    return undefined
  }
}

export function remember(key: string, value: unknown) {
  try {
    if (value === undefined) localStorage.removeItem(keyOf(key))
    else localStorage.setItem(keyOf(key), JSON.stringify(value))
  }
  catch {
    // Storage is full or forbidden: the page still works, but remembers nothing.
  }
}

/** A ref whose value is stored for this person on this machine, and restored next time. */
export function useRemembered<T>(key: string, initial: T): Ref<T> {
  const value = ref(recall<T>(key) ?? initial) as Ref<T>
  watch(value, now => remember(key, now), { deep: true })
  return value
}
