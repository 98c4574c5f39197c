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
    <p v-if="stage === 'unfit'" class="note bad">该地址未加密（不是 https），手机禁止使用相机、定位和离线存储。请向系统管理员索取 https 开头的地址。</p>
    <p v-else-if="inChatProgram() && stage !== 'locked'" class="note bad">聊天软件中的浏览器会自行清除数据。请点击右上角，选择“在浏览器中打开”。</p>
    <template v-else-if="stage === 'sign-in'">
      <p v-if="!onHomeScreen()" class="note">请先将本页“添加到主屏幕”，再从主屏幕打开。如仅在浏览器中使用且一周未打开，数据可能被清除。</p>
      <SignIn />
      <p class="hint">首次使用须联网登录，此后可离线使用。</p>
    </template>
    <template v-else-if="stage === 'set-up'">
      <h2>设置解锁方式</h2>
      <p>任务、笔录和照片均加密保存。离线时通过此方式解锁。</p>
      <button v-if="session?.demo" type="button" class="button filled" :disabled="busy" @click="run(setUpForDemo)">演示：跳过设置，直接进入</button>
      <NewLock />
    </template>
    <template v-else-if="lockedOut || (barred && !busy)">
      <h2>重设解锁方式</h2>
      <p v-if="barred" class="note bad">{{ barredWords }}</p>
      <p>已有记录不会丢失：虽无法在手机上查看，但仍正常上传，可在电脑端打开。未保存完的文件仅上传已保存部分。任务资料联网后重新下载，此前可使用空白清单继续检查。</p>
      <p v-if="vault?.forHouse">未上传的轨迹、消息、送达回证和样品交接，联网后由服务器解密，正常上传。轨迹须重新开启。</p>
      <p v-else class="note bad">应用更新后尚未解锁过：未上传的轨迹、消息、送达回证和样品交接，更换密钥后将无法读取来。请谨慎操作。</p>
      <NewLock />
      <button v-if="!barred" type="button" class="plain" @click="lockedOut = false">返回解锁</button>
    </template>
    <form v-else class="pad unlock" @submit.prevent="run(() => unlock(pin))">
      <h2>{{ phone?.personName }}，请解锁</h2>
      <label v-if="vault?.lock.way === 'pin'" class="field">解锁密码<input v-model="pin" type="password" autocomplete="off" required autofocus></label>
      <button class="button filled" :disabled="busy">{{ vault?.lock.way === 'pin' ? '解锁' : '使用指纹或面容解锁' }}</button>
      <button type="button" class="plain" @click="lockedOut = true">无法解锁</button>
    </form>
  </main>
</template>

<style scoped>
.gate { max-width: 480px; margin: 0 auto; padding-top: 48px; }
h1 { gap: 12px; margin-bottom: 12px; font-size: 26px; }
.unlock { padding: 0; }
</style>
