import { useRouter } from 'vue-router'
import { perform } from '@/ui/feedback'
import { useDivisions } from './divisions'
import { useSession, type Session } from './session'
import { useTabs } from './tabs'

/** Changes to another post of the person. The open pages were those of the former one: they close, and the first page opens, or the page `then`. */
export function useSwitchPost() {
  const [session, tabs, divisions, router] = [useSession(), useTabs(), useDivisions(), useRouter()]
  return (post: Session['posts'][number], then?: string) => perform(async () => {
    await session.switchPost(post.id)
    tabs.closeAll()
    await divisions.load()
    await router.push({ path: '/', query: { post: post.id } })
    if (then) await router.push(then)
  }, `已切换到 ${post.organisation} ${post.title}`)
}
