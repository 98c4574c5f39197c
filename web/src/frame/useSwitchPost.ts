import { useRouter } from 'vue-router'
import { perform } from '@/ui/feedback'
import { useDivisions } from './divisions'
import { useSession, type Session } from './session'
import { useTabs } from './tabs'

/** Switches to another post of the person. The former post's pages close, and the home page or `targetPath` opens. */
export function useSwitchPost() {
  const [session, tabs, divisions, router] = [useSession(), useTabs(), useDivisions(), useRouter()]
  return (post: Session['posts'][number], targetPath?: string) => perform(async () => {
    await session.switchPost(post.id)
    tabs.closeAll()
    await divisions.load()
    await router.push({ path: '/', query: { post: post.id } })
    if (targetPath) await router.push(targetPath)
  }, `已切换到 ${post.organisation} ${post.title}`)
}
