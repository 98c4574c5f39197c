/** Why a browser gave no camera or microphone, and what to do about it. */
export function deviceTrouble(fault: unknown, device: string): string {
  if (!isSecureContext) return `当前网址未使用 https，浏览器禁止使用${device}。请联系系统管理员启用 https。`
  switch ((fault as Error | undefined)?.name) {
    case 'NotAllowedError': return `未获得${device}的使用权限。请在浏览器的网站设置中允许后重试。`
    case 'NotFoundError': return `未找到${device}。`
    case 'NotReadableError': return `${device}正被其他应用占用，请关闭该应用后重试。`
    default: return `无法打开${device}。请重试，或换用新版浏览器。`
  }
}

export const microphone = { echoCancellation: true, noiseSuppression: true }

/** Switches the devices off. */
export const release = (stream?: MediaStream) => stream?.getTracks().forEach(track => track.stop())
