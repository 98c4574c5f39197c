<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { dateText, paperDate } from '@/ui/format'
import { joinSighting } from '../found/sighting'
import { now } from '../link/clock'
import { findPlace } from '../link/place'
import { beginNotebook } from '../notebook/notebook'
import { isEnded, notebooks } from '../sending/held'
import { pack } from '../tasks/pack'
import { Hindrance, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { readCode, type Code } from './codes'
import Scanner from './Scanner.vue'

/** Handles any scanned code: a colleague's phone, an enterprise, an instrument, a bottle or an officer's card. */
const router = useRouter()
const code = shallowRef<Code>()
const { run } = useBusy()
const card = computed(() => pack.value?.cards.find(one => code.value?.kind === 'officer' && one.certificate === code.value.certificate))
const isPast = (day: string) => day < dateText(now())

async function joinNotebook({ taskId, notebookId, personId }: { taskId: string, notebookId?: string, personId?: string }) {
  const openBook = notebooks.value.find(row => row.taskId === taskId && !row.writes && !isEnded(row))
  const job = pack.value?.tasks.find(one => one.id === taskId)
  findPlace()
  if (!openBook && notebookId && personId) return joinSighting(notebookId, personId)
  if (!openBook && !job) throw new Hindrance('该任务不在您的手机中。请联网更新任务；如无信号，请在同事的手机上确认和签字。')
  return openBook?.id ?? beginNotebook(pack.value!, job!, false)
}

async function handleCode(scan: Code) {
  const job = scan.kind === 'enterprise'
    ? pack.value?.tasks.find(one => scan.id ? one.enterpriseId === scan.id : one.known.creditCode === scan.creditCode)
    : undefined
  if (scan.kind === 'join') await router.push(`/visits/${await joinNotebook(scan)}/vouch?about=${scan.notebookId}`)
  else if (scan.kind === 'sign') await router.push(`/visits/${await joinNotebook(scan)}/cosign?sheet=${scan.digest}`)
  else if (scan.kind === 'bottle') await router.push(`/samples/${encodeURIComponent(scan.bottle)}`)
  else if (job) await router.push(`/tasks/${job.id}`)
  else code.value = scan
}
</script>

<template>
  <Screen title="扫码">
    <div class="pad">
      <div v-if="code" class="card" role="status">
        <template v-if="code.kind === 'officer'">
          <h3>执法证 {{ code.certificate }}</h3>
          <b v-if="!card" class="bad">本机名册中无该有效证件</b>
          <template v-else>
            <p>{{ card.name }}，{{ card.unit }}</p>
            <b v-if="card.lapsed" class="bad">未复训失效</b>
            <b v-else :class="isPast(card.until) ? 'bad' : 'good'">{{ isPast(card.until) ? '已过期，有效期至' : '有效到' }} {{ paperDate(card.until) }}</b>
          </template>
        </template>
        <template v-else-if="code.kind === 'instrument'">
          <h3>{{ code.name }} {{ code.number }}</h3>
          <a v-if="code.archive" class="button" :href="`/public/equipment/${code.archive}`">联网查看检定和使用说明</a>
          <b v-else-if="!code.calibratedUntil" class="near">标签上无检定有效期</b>
          <b v-else-if="isPast(code.calibratedUntil)" class="bad">检定已于 {{ paperDate(code.calibratedUntil) }} 到期，读数仅供参考</b>
          <b v-else class="good">检定有效到 {{ paperDate(code.calibratedUntil) }}</b>
        </template>
        <template v-else-if="code.kind === 'enterprise'">
          <h3>该企业不在您的任务中</h3>
          <p v-if="code.creditCode">信用代码 {{ code.creditCode }}</p>
          <a class="button" :href="code.id ? `/sources/${code.id}` : `/sources?q=${code.creditCode}`">联网查看企业档案</a>
        </template>
        <template v-else-if="code.kind === 'page'">
          <h3>{{ code.path.startsWith('/public/paper') ? '文书核验码' : '入企检查码' }}</h3>
          <a class="button" :href="code.path">联网核验</a>
        </template>
        <p v-else-if="code.kind === 'vouch'">该二维码由同事手机返回。请在笔录中点击“扫对方的码”后再扫描。</p>
        <template v-else-if="code.kind === 'other'">
          <h3>非本系统的二维码</h3>
          <p class="written">{{ code.text }}</p>
        </template>
      </div>
      <Scanner @read="text => run(() => handleCode(readCode(text)))" />
      <p class="hint">可离线扫描同事手机、企业、营业执照、仪器标签、样品瓶和执法人员的二维码。</p>
    </div>
  </Screen>
</template>
