import { get } from '@/api/client'
import { reopenLive } from '@/ui/useLive'
import { useSession } from './session'

let locked = false

/**
 * The session has ended, or another tab has given it to another person or post. The page is hidden but stays, with all that was typed, until the same
 * person is back. He signs in in a second tab, so that every way to sign in works.
 */
export async function lockPage() {
  if (locked) return
  locked = true
  const session = useSession()
  const said = document.createElement('p')
  const cover = Object.assign(document.createElement('div'), { className: 'page-lock' })
  const look = () => void resume(false)
  cover.setAttribute('role', 'alert')
  cover.append(
    said,
    Object.assign(document.createElement('a'), { href: '/sign-in', target: '_blank', textContent: '在新标签页登录' }),
    Object.assign(document.createElement('button'), { className: 'as-link', textContent: `以${session.name}的原岗位继续`, onclick: () => void resume(true) }),
    Object.assign(document.createElement('button'), { className: 'as-link', textContent: '不要未提交的内容，重新打开', onclick: () => location.reload() }),
  )
  addEventListener('focus', look)
  await resume(false)

  async function resume(switchBack: boolean) {
    const now = await get('/api/session').catch(() => undefined)
    const mine = now?.posts.find(post => post.id === session.post?.id)
    if (mine && switchBack) await session.switchPost(mine.id, session.together)
    locked = session.post !== undefined && !(mine && (switchBack || now?.post.id === mine.id))
    document.body.classList.toggle('page-locked', locked)
    if (locked) {
      const why = now ? `这个浏览器现在登录的是${now.name}（${now.post.title}）` : '登录已经过期或者已经退出'
      said.textContent = `${why}。本页填写的内容还在，但没有提交。${mine ? '' : `请${session.name}重新登录，再回到本页。`}`
      if (!cover.isConnected) document.body.append(cover)
      return
    }
    cover.remove()
    removeEventListener('focus', look)
    if (mine) reopenLive()
  }
}
