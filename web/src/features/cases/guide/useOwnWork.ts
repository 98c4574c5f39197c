import { useRouter } from 'vue-router'
import { useMenuChoices } from '@/frame/menuChoices'
import { useSession } from '@/frame/session'
import { useSwitchPost } from '@/frame/useSwitchPost'

interface Work { mine: boolean, duty: string, path: string }

/** Opens a step of the guide that the user may do in one of their posts, switching to that post first if necessary. */
export function useOwnWork() {
  const [router, session, choices, switchPost] = [useRouter(), useSession(), useMenuChoices(), useSwitchPost()]
  const otherPost = (work: Work) => (work.mine ? undefined : session.posts.find(post => choices.rolesOf(work.duty).includes(post.role)))
  return {
    otherPost,
    async go(work: Work) {
      const post = otherPost(work)
      await (post ? switchPost(post, work.path) : router.push(work.path))
    },
  }
}
