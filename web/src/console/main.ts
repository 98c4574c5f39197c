import '@/frame/olderBrowsers'
import '@/styles/tokens.css'
import '@/styles/base.css'
import '@/styles/parts.css'
import '@/styles/print.css'
import { createPinia } from 'pinia'
import { createApp } from 'vue'
import { onConfirmWanted, onSignedOut } from '@/api/client'
import { Problem } from '@/api/problem'
import { lockPage } from '@/frame/lockPage'
import { useSession } from '@/frame/session'
import { watchDatabase } from '@/frame/watchDatabase'
import { guardMarkup } from '@/ui/guardMarkup'
import { guardTyping } from '@/ui/typing/guardTyping'
import App from './App.vue'
import { makeRouter } from './router'

guardMarkup()
guardTyping()
watchDatabase()

const app = createApp(App)
app.use(createPinia())

const router = makeRouter()
app.use(router)
// The message library is loaded on demand, so that signing in does not wait for it.
const showProblem = (fault: unknown) => void import('@/ui/feedback').then(feedback => feedback.showProblem(fault), () => console.error(fault))
app.config.errorHandler = showProblem
addEventListener('unhandledrejection', event => { showProblem(event.reason); event.preventDefault() })

onSignedOut(() => {
  const currentRoute = router.currentRoute.value
  if (useSession().post && !currentRoute.meta.bare) return void lockPage()
  useSession().forget()
  if (!currentRoute.meta.bare) void router.push({ path: '/sign-in', query: { then: currentRoute.fullPath } })
})

onConfirmWanted(async () => (await import('@/frame/askAgain')).askAgain())

/** The first page needs the server. While the server is unavailable, the window shows the reason and keeps retrying. */
async function mountAfter(arrival: Promise<unknown>) {
  try {
    await arrival
  }
  catch (fault) {
    if (!(fault instanceof Problem)) throw fault
    const notice = Object.assign(document.createElement('p'), { className: 'server-away', textContent: `${fault.message}（本页每 5 秒自动重试）` })
    notice.setAttribute('role', 'alert')
    document.querySelector('#app')?.replaceChildren(notice)
    setTimeout(() => void mountAfter(router.replace(router.options.history.location)), 5_000)
    return
  }
  app.mount('#app')
}

void mountAfter(router.isReady())
