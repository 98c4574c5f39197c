import { createRouter, createWebHistory, type RouteRecordRaw } from 'vue-router'
import NoPermission from '@/frame/NoPermission.vue'
import NotFound from '@/frame/NotFound.vue'
import { named } from '@/frame/routes'
import { useSession } from '@/frame/session'

const features = import.meta.glob<RouteRecordRaw[]>('../features/*/*/routes.ts', { eager: true, import: 'default' })

export function makeRouter() {
  const router = createRouter({
    history: createWebHistory('/'),
    routes: [
      ...named(Object.values(features).flat()),
      { path: '/no-right', component: NoPermission, meta: { title: '无权使用' } },
      { path: '/:rest(.*)*', component: NotFound, meta: { title: '页面不存在' } },
    ],
  })

  router.beforeEach(async to => {
    if (to.meta.bare) return true
    const session = useSession()
    const query = to.fullPath === '/' ? {} : { then: to.fullPath }
    if (!await session.find()) return { path: '/sign-in', query }
    if (session.session?.passwordDue) return { path: '/password', query }
    if (session.session?.factorDue) return { path: '/factor', query }
    if (!session.may(to.meta.permission)) return { path: '/no-right', query: { title: to.meta.title, permission: to.meta.permission, then: to.fullPath } }
    // The frame loads in parallel with the page, but is requested after it: a browser has only six connections to the server. App.vue reports a failure to load
    // the frame.
    setTimeout(() => void import('@/frame/Frame.vue').catch(() => {}))
    return true
  })

  // After an upgrade the old page asks for parts that are gone: load the new page once.
  router.onError((fault, to) => {
    const text = String(fault)
    if (!/dynamically imported module|preload/i.test(text)) return
    if (sessionStorage.getItem('qj.reloaded') === to.fullPath) return
    sessionStorage.setItem('qj.reloaded', to.fullPath)
    location.assign(to.fullPath)
  })

  return router
}
