/** Checks, while the user types, the minimum that every policy requires. The server validates the password against the policy in force. */
export const newPasswordFaults = (password: string, minLength = 10) => (password.length >= minLength ? undefined : [`口令至少 ${minLength} 个字符`])
