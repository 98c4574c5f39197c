<script setup lang="ts">
import { ref } from 'vue'
import { inChatProgram, onHomeScreen } from '../link/install'
import { useBusy } from '../ui/feedback'
import NewLock from './NewLock.vue'
import SignIn from './SignIn.vue'
import { barred, barredWords, phone, session, setUpForDemo, stage, unlock, vault } from './vault'

/** The screen shown before the app: the first time, signing in and choosing a lock; afterwards, unlocking. */
const pin = ref('')
const lockedOut = ref(false)
const { busy, run } = useBusy()
</script>

<template>
  <main class="gate pad">
    <h1 class="with-icon"><img src="/qingjian.svg" alt="" width="44" height="44">清鉴执法</h1>
    <p v-if="stage === 'unfit'" class="note bad">这个地址没有加密（不是 https），手机不给用相机、定位和离线存储。请向系统管理员要 https 开头的地址。</p>
    <p v-else-if="inChatProgram() && stage !== 'locked'" class="note bad">聊天软件里的浏览器会自行清除数据。请点右上角，选“在浏览器中打开”。</p>
    <template v-else-if="stage === 'sign-in'">
      <p v-if="!onHomeScreen()" class="note">先把本页“添加到主屏幕”，再从主屏幕打开。只在浏览器里用，一周不打开，数据可能被清除。</p>
      <SignIn />
      <p class="hint">第一次使用要联网登录，以后没有信号也能用。</p>
    </template>
    <template v-else-if="stage === 'set-up'">
      <h2>给手机里的资料上锁</h2>
      <p>任务、笔录和照片都加密存放。没有信号时，靠它解锁。</p>
      <button v-if="session?.demo" type="button" class="button filled" :disabled="busy" @click="run(setUpForDemo)">演示：跳过设置，直接进入</button>
      <NewLock />
    </template>
    <template v-else-if="lockedOut || (barred && !busy)">
      <h2>重设解锁方式</h2>
      <p v-if="barred" class="note bad">{{ barredWords }}</p>
      <p>已经记下的不会丢：手机上看不了，但照常传给服务器，办公室能打开。存到一半的文件，传已存的部分。任务资料联网后重新下载，在这之前可以用空白清单接着查。</p>
      <p v-if="vault?.forHouse">没传的轨迹、消息、送达回证和样品交接，联网后由服务器打开，照常传。轨迹须重新开启。</p>
      <p v-else class="note bad">应用更新后尚未解锁过：没传的轨迹、消息、送达回证和样品交接，换钥匙后读不出来。请再想一想。</p>
      <NewLock />
      <button v-if="!barred" type="button" class="plain" @click="lockedOut = false">想起来了，回去解锁</button>
    </template>
    <form v-else class="pad unlock" @submit.prevent="run(() => unlock(pin))">
      <h2>{{ phone?.personName }}，请解锁</h2>
      <label v-if="vault?.lock.way === 'pin'" class="field">解锁口令<input v-model="pin" type="password" autocomplete="off" required autofocus></label>
      <button class="button filled" :disabled="busy">{{ vault?.lock.way === 'pin' ? '解锁' : '用指纹或面容解锁' }}</button>
      <button type="button" class="plain" @click="lockedOut = true">无法解锁</button>
    </form>
  </main>
</template>

<style scoped>
.gate { max-width: 480px; margin: 0 auto; padding-top: 48px; }
h1 { gap: 12px; margin-bottom: 12px; font-size: 26px; }
.unlock { padding: 0; }
</style>
