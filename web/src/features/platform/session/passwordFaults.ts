import type { Answer } from '@/api/served'

/** Checks, while the user types, the minimum that every policy requires. The server validates the password against the policy in force. */
export const newPasswordFaults = (password: string, minLength = 10) => (password.length >= minLength ? undefined : [`密码至少 ${minLength} 个字符`])

/** Whether a new password is typed twice. After a typing mistake a new slip is quickly printed, except for the administrator who prints the slips. */
export const repeatsNewPassword = ({ cameWithSlip, posts }: Pick<Answer<'/api/session'>, 'cameWithSlip' | 'posts'>) =>
  !cameWithSlip || posts.some(post => post.role === 'securityAdministrator')
