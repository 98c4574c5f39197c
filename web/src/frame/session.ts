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
  let isLoaded = false

  const name = computed(() => session.value?.name ?? '')
  const post = computed(() => session.value?.post)
  const posts = computed(() => session.value?.posts ?? [])
  /** The ids of the user's other posts whose work is visible and can be done in the current post. */
  const joined = computed(() => session.value?.joined ?? [])
  /** Whether the user holds another post of the bureau that requires switching. */
  const switchesPosts = computed(() => posts.value.some(one => one.id !== post.value?.id && !one.enterpriseId && !joined.value.includes(one.id)))
  const demo = computed(() => session.value?.demo ?? false)
  const duties = computed(() => new Set<string>(session.value?.duties ?? []))

  /** The page hides actions that none of the user's joined posts may take; the server refuses them in any case. */
  const may = (permission: string | undefined) => permission === undefined || duties.value.has(permission)

  function setSession(now: Session | undefined) {
    session.value = now
    showPost(post.value?.id)
    rememberFor(now?.name ?? 'nobody')
  }

  /** Asks the server who we are; false when nobody is signed in. */
  async function find(): Promise<boolean> {
    if (isLoaded) return session.value !== undefined
    try {
      setSession(await get('/api/session'))
    }
    catch (thrown) {
      if (!(thrown instanceof Problem) || thrown.status !== 401) throw thrown
      setSession(undefined)
    }
    isLoaded = true
    return session.value !== undefined
  }

  async function refresh() {
    isLoaded = false
    await find()
  }

  const together = computed(() => session.value?.together ?? false)
  /** Posts for enterprises; several where a group or a contractor works for many plants. */
  const plants = computed(() => posts.value.filter(one => one.enterpriseId))
  /** The id of the plant, while a firm sees a single one. */
  const onlyPlant = computed(() => (together.value ? undefined : post.value?.enterpriseId ?? undefined))
  const isFirm = computed(() => Boolean(post.value?.enterpriseId))
  /** The name of a plant, for lists that mix several plants; undefined while a single plant is shown. */
  const plantOf = (enterpriseId: string | null | undefined) =>
    (together.value ? plants.value.find(one => one.enterpriseId === enterpriseId)?.enterprise : undefined)

  async function switchPost(postId: string, all = false) {
    // While the post changes, the page cannot know under which of the two posts a request will arrive.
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

  /** Clears the session once the server no longer recognises it. */
  function forget() {
    isLoaded = true
    setSession(undefined)
  }

  return {
    together, plants, onlyPlant, isFirm, plantOf, session, name, post, posts, joined, switchesPosts, demo, duties,
    may, find, refresh, switchPost, signOut, forget,
  }
})
