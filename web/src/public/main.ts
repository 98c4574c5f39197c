import '@/frame/olderBrowsers'
import '@/styles/tokens.css'
import '@/styles/base.css'
import '@/styles/parts.css'
import '@/styles/print.css'
import { createApp } from 'vue'
import { guardMarkup } from '@/ui/guardMarkup'
import { guardTyping } from '@/ui/typing/guardTyping'
import App from './App.vue'
import { makeRouter } from './router'

guardMarkup()
guardTyping()
const app = createApp(App)
const router = makeRouter()
app.use(router)
void router.isReady().then(() => app.mount('#app'))
