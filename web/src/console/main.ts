import '@/frame/olderBrowsers'
import '@/styles/tokens.css'
import '@/styles/base.css'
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
// Who signs in does not wait for the library that shows messages.
const showProblem = (fault: unknown) => void import('@/ui/feedback').then(feedback => feedback.showProblem(fault), () => console.error(fault))
app.config.errorHandler = showProblem
addEventListener('unhandledrejection', event => { showProblem(event.reason); event.preventDefault() })

onSignedOut(() => {
  const here = router.currentRoute.value
  if (useSession().post && !here.meta.bare) return void lockPage()
  useSession().forget()
  if (!here.meta.bare) void router.push({ path: '/sign-in', query: { then: here.fullPath } })
})

onConfirmWanted(async () => (await import('@/frame/askAgain')).askAgain())

/** The first page needs the server. While that is away the window says why, and goes on asking. */
async function mountAfter(arrival: Promise<unknown>) {
  try {
    await arrival
  }
  catch (fault) {
    if (!(fault instanceof Problem)) throw fault
    const said = Object.assign(document.createElement('p'), { className: 'server-away', textContent: `${fault.message}（本页每 5 秒自动重试）` })
    said.setAttribute('role', 'alert')
    document.querySelector('#app')?.replaceChildren(said)
    setTimeout(() => void mountAfter(router.replace(router.options.history.location)), 5_000)
    return
  }
  app.mount('#app')
}

void mountAfter(router.isReady())
