import '@/frame/olderBrowsers'
import './field.css'
import { createApp } from 'vue'
import { guardTyping } from '@/ui/typing/guardTyping'
import App from './App.vue'
import { install } from './link/install'
import { watchLink } from './link/link'
import { router } from './router'
import { complain } from './ui/feedback'
import { restoreRescued } from './vault/rescue'
import { wake } from './vault/vault'

guardTyping()
const app = createApp(App).use(router)
app.config.errorHandler = complain
addEventListener('unhandledrejection', event => complain(event.reason))
app.mount('#app')
void restoreRescued().catch(complain).then(wake).then(watchLink)
void install()
