import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import { call, get, showPost } from '@/api/client'
import { Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { rememberFor } from '@/ui/remembered'
import { closeLive, reopenLive } from '@/ui/useLive'

export type Session = Schemas['SessionView']

/** Who is signed in, in which post, and what that post may do. */
export const useSession = defineStore('session', () => {
  const session = shallowRef<Session>()
  let asked = false

  const name = computed(() => session.value?.name ?? '')
  const post = computed(() => session.value?.post)
  const posts = computed(() => session.value?.posts ?? [])
  /** Ids of his other posts whose work he sees and does in this one. */
  const joined = computed(() => session.value?.joined ?? [])
  /** He holds a post of the bureau that he has to switch to. */
  const switchesPosts = computed(() => posts.value.some(one => one.id !== post.value?.id && !one.enterpriseId && !joined.value.includes(one.id)))
  const demo = computed(() => session.value?.demo ?? false)
  const duties = computed(() => new Set<string>(session.value?.duties ?? []))

  /** The page hides what none of his joined posts may do; the server refuses it in any case. */
  const may = (permission: string | undefined) => permission === undefined || duties.value.has(permission)

  function take(now: Session | undefined) {
    session.value = now
    showPost(post.value?.id)
    rememberFor(now?.name ?? 'nobody')
  }

  /** Asks the server who we are; false when nobody is signed in. */
  async function find(): Promise<boolean> {
    if (asked) return session.value !== undefined
    try {
      take(await get('/api/session'))
    }
    catch (thrown) {
      if (!(thrown instanceof Problem) || thrown.status !== 401) throw thrown
      take(undefined)
    }
    asked = true
    return session.value !== undefined
  }

  async function refresh() {
    asked = false
    await find()
  }

  const together = computed(() => session.value?.together ?? false)
  /** Posts for enterprises; several where a group or a contractor works for many plants. */
  const plants = computed(() => posts.value.filter(one => one.enterpriseId))
  /** Name of one of them, for rows that stand beside those of others; undefined while one plant is looked at. */
  const plantOf = (enterpriseId: string | null | undefined) =>
    (together.value ? plants.value.find(one => one.enterpriseId === enterpriseId)?.enterprise : undefined)

  async function switchPost(postId: string, all = false) {
    // While the post changes, the page cannot know in which of the two a request arrives.
    showPost(undefined)
    try {
      await call('POST', '/api/session/post', { postId, together: all })
      reopenLive()
      await refresh()
    }
    finally { showPost(post.value?.id) }
  }

  async function signOut() {
    closeLive()
    await call('DELETE', '/api/session')
    forget()
  }

  /** The server no longer knows us. */
  function forget() {
    asked = true
    take(undefined)
  }

  return { together, plants, plantOf, session, name, post, posts, joined, switchesPosts, demo, duties, may, find, refresh, switchPost, signOut, forget }
})
