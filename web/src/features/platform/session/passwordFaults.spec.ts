import { expect, it } from 'vitest'
import { newPasswordFaults, repeatsNewPassword } from './passwordFaults'

it('wants ten characters unless the policy wants more', () => {
  expect([newPasswordFaults('123456789'), newPasswordFaults('1234567890'), newPasswordFaults('1234567890', 12)])
    .toEqual([['密码至少 10 个字符'], undefined, ['密码至少 12 个字符']])
})

it('has a password typed once only by somebody for whom another slip can be printed', () => {
  const repeats = (cameWithSlip: boolean, ...roles: string[]) =>
    repeatsNewPassword({ cameWithSlip, posts: roles.map(role => ({ role })) } as unknown as Parameters<typeof repeatsNewPassword>[0])
  expect([repeats(true, 'gridWorker'), repeats(false, 'gridWorker'), repeats(true, 'gridWorker', 'securityAdministrator')]).toEqual([false, true, true])
})
