<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { paperDate, sizeText, spanText } from '@/ui/format'
import { offset } from '../link/clock'
import { installed, onHomeScreen } from '../link/install'
import { online, signedOut } from '../link/link'
import { officerCode } from '../scan/codes'
import { besides } from '../sending/besides'
import ExportButton from '../sending/ExportButton.vue'
import { anyWaits, notebooks } from '../sending/held'
import { pack } from '../tasks/pack'
import Code from '../ui/Code.vue'
import Icon from '../ui/Icon.vue'
import { night } from '../ui/night'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { little, roomLeft } from '../vault/room'
import SignIn from '../vault/SignIn.vue'
import { store } from '../vault/store'
import { fieldPost, phone, session, stage, takePost, vault } from '../vault/vault'

const card = computed(() => pack.value?.cards.find(one => one.personId === phone.value?.personId))
const [room, isPersistent, signOutTries] = [ref<number>(), ref(false), ref(0)]
void roomLeft().then(left => { room.value = left })
void navigator.storage?.persisted?.().then(is => { isPersistent.value = is })
const { busy, run } = useBusy()

/** The checks of whether the phone is ready for a week without a network. */
const checks = computed((): [boolean, string][] => {
  const clockOff = Math.abs(offset.value ?? Infinity) > (pack.value?.rules.clockSeconds ?? 60) * 1000
  return [
    [installed.value, installed.value ? '可离线打开' : '应用尚未存入手机，离线时无法打开。请联网后稍候；如持续出现，说明手机尚未信任本站证书'],
    [onHomeScreen(), onHomeScreen() ? '已添加到主屏幕' : '尚未添加到主屏幕，长期不打开，数据可能被清除'],
    [isPersistent.value, isPersistent.value ? '空间紧张时浏览器不会清除记录' : '浏览器未允许长期保留数据，空间紧张时可能清除，请尽早联网上传'],
    [(room.value ?? 0) > little, room.value === undefined ? '浏览器未提供剩余空间信息' : `剩余空间约 ${sizeText(room.value)}`],
    [!clockOff, !clockOff ? '时钟准确' : offset.value === null ? '时钟曾被调整，联网后自动校正' : `时钟${offset.value > 0 ? '慢' : '快'} ${spanText(offset.value)}，记录已按服务器校正`],
    [vault.value?.lock.way === 'passkey', vault.value?.lock.way === 'passkey' ? '资料使用指纹或面容加密' : '资料使用解锁密码加密，安全性低于指纹'],
  ]
})

const useFieldPost = () => run(() => takePost(fieldPost()!.id).then(() => location.assign('/field/')))

// If no data is left on the phone, its database is deleted. Otherwise everything stays, encrypted, for the next sign-in.
async function signOut() {
  if ((anyWaits.value || besides.value.length > 0) && ++signOutTries.value <= 2) return
  await call('DELETE', '/api/session')
  if (notebooks.value.length === 0 && besides.value.length === 0) await store.delete()
  location.assign('/field/')
}
</script>

<template>
  <Screen :title="phone?.personName ?? session?.name">
    <div class="pad">
      <SignIn v-if="signedOut && online" />
      <template v-if="stage === 'open'">
        <p v-if="card?.lapsed" class="note bad">执法证 {{ card.certificate }} 未复训失效。已派出的任务可继续办理；补训前不再派发新任务。</p>
        <div v-else-if="card" class="card mine">
          <Code :text="officerCode(card.certificate)" label="我的执法证码" />
          <p><b>执法证 {{ card.certificate }}</b><br>{{ card.unit }}<br><span class="hint">有效到 {{ paperDate(card.until) }}</span></p>
        </div>
        <p v-else-if="pack" class="note bad">您无今日有效的执法证，不能作为检查人签字。</p>
        <ul class="rows card">
          <li v-for="[fine, text] in checks" :key="text" class="row">
            <Icon :name="fine ? 'done' : 'warn'" :class="fine ? 'good' : 'near'" /><span class="grow">{{ text }}</span>
          </li>
        </ul>
        <a class="button" href="/field/">锁定</a>
      </template>
      <button v-if="stage === 'leading' && fieldPost()" type="button" class="button" :disabled="busy" @click="useFieldPost">切换至执法人员岗位开展现场检查</button>
      <button type="button" class="button" :aria-pressed="night" @click="night = !night">夜间配色</button>
      <template v-if="signOutTries">
        <p class="note bad">{{ signOutTries === 1 ? '尚有记录未上传完毕。退出后记录保留在手机中，但不再上传。' : '请再次确认：建议先导出备份再退出。' }}</p>
        <ExportButton />
      </template>
      <button type="button" class="plain" :disabled="busy || !online"
        @click="run(signOut)">{{ !online ? '联网后方可退出登录' : signOutTries ? '仍然退出' : '退出登录' }}</button>
    </div>
  </Screen>
</template>

<style scoped>
.mine { grid-template-columns: 120px minmax(0, 1fr); align-items: center; }
</style>
