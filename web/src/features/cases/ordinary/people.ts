import type { CaseFileView } from './case'

/** The people who hold a role such as 局领导, where there are one or two. */
export function namesOf(desk: string, file?: CaseFileView): string {
  const names = file?.staff.names[desk] ?? []
  return names.length === 1 || names.length === 2 ? names.join('或') : desk
}
