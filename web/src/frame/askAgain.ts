import { ElMessageBox } from 'element-plus'
import 'element-plus/es/components/message-box/style/css'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'

/** Asks for the password or a code until the server accepts one; returns false if the user cancels. */
export async function askAgain(): Promise<boolean> {
  for (let text = '请输入您的密码或六位动态码。此后五分钟内无需再次验证。'; ;) {
    const answer = await ElMessageBox.prompt(text, '再次验证身份', {
      confirmButtonText: '验证', cancelButtonText: '取消', inputType: 'password', inputValidator: value => Boolean(value) || '请输入密码或动态码',
    }).catch(() => undefined)
    if (!answer) return false
    try {
      await call('POST', '/api/session/confirm', { secret: answer.value })
      return true
    }
    catch (thrown) {
      text = asProblem(thrown).message
    }
  }
}
