import { get } from '@/api/client'
import { reopenLive } from '@/ui/useLive'
import { useSession } from './session'

let isLocked = false

/** Locks the page when the session has ended, or another tab has switched it to another person or post. The page is hidden but keeps all typed input until the
 * same person is back. The user signs in in a second tab, so that every sign-in method works. */
export async function lockPage() {
  if (isLocked) return
  isLocked = true
  const session = useSession()
  const messageLine = document.createElement('p')
  const cover = Object.assign(document.createElement('div'), { className: 'page-lock' })
  const onFocus = () => void resume(false)
  cover.setAttribute('role', 'alert')
  cover.append(
    messageLine,
    Object.assign(document.createElement('a'), { href: '/sign-in', target: '_blank', textContent: '在新标签页登录' }),
    Object.assign(document.createElement('button'), { className: 'as-link', textContent: `以${session.name}的原岗位继续`, onclick: () => void resume(true) }),
    Object.assign(document.createElement('button'), { className: 'as-link', textContent: '放弃未提交的内容并重新打开', onclick: () => location.reload() }),
  )
  addEventListener('focus', onFocus)
  await resume(false)

  async function resume(switchBack: boolean) {
    const serverSession = await get('/api/session').catch(() => undefined)
    const ownPost = serverSession?.posts.find(post => post.id === session.post?.id)
    if (ownPost && switchBack) await session.switchPost(ownPost.id, session.together)
    isLocked = session.post !== undefined && !(ownPost && (switchBack || serverSession?.post.id === ownPost.id))
    document.body.classList.toggle('page-locked', isLocked)
    if (isLocked) {
      const why = serverSession ? `当前浏览器已登录${serverSession.name}（${serverSession.post.title}）` : '登录已过期或已退出'
      messageLine.textContent = `${why}。本页填写的内容已保留，尚未提交。${ownPost ? '' : `请${session.name}重新登录，再回到本页。`}`
      if (!cover.isConnected) document.body.append(cover)
      return
    }
    cover.remove()
    removeEventListener('focus', onFocus)
    if (ownPost) reopenLive()
  }
}
