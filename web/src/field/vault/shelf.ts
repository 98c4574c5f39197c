import { markOf, withRescue } from './rescue'
import { asNote } from './room'
import { seal, textOf, unseal, utf8 } from './seal'
import { store } from './store'
import { stage, vaultKey } from './vault'

// For each name, the mark of the value that this window last read, and the marks of the values it has encrypted since.
const knownMarks = new Map<string, string[]>()

/** Encrypts a value into a shelf row that replaces the values this window knows under that name. */
export async function shelfRow(name: string, value: unknown) {
  const sealed = await seal(vaultKey(), utf8(JSON.stringify(value)), name)
  const replaces = knownMarks.get(name) ?? [markOf()]
  knownMarks.set(name, [...replaces, markOf(sealed)])
  return { table: 'shelf' as const, key: name, value: sealed, replaces }
}

/** Stores a value as encrypted JSON; it is on disk when this returns. Users who do not inspect have no shelf, and nothing is stored for them. */
export async function keep(name: string, value: unknown, { rescuedByCaller = false } = {}) {
  if (stage.value !== 'open') return
  const row = await shelfRow(name, value)
  const write = () => asNote(() => store.shelf.put(row.value, name))
  await (rescuedByCaller ? write() : withRescue({ rows: () => [{ ...row, replaces: undefined }] }, write))
}

export async function kept<T>(name: string): Promise<T | undefined> {
  const sealed = stage.value === 'open' ? await store.shelf.get(name) : undefined
  knownMarks.set(name, [markOf(sealed)])
  return sealed && JSON.parse(textOf(await unseal(vaultKey(), sealed, name))) as T
}
