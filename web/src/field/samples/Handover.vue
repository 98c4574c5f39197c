<script setup lang="ts">
import { ref } from 'vue'
import { labelOf } from '@/features/matters/samples/labels'
import { minuteText, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { discard, sendAgain, type Handover } from '../sending/letters'
import NotTaken from '../sending/NotTaken.vue'
import { Hindrance, useBusy } from '../ui/feedback'

/** A handover that is on this phone only. One that the server has refused can be corrected. */
const { handover } = defineProps<{ handover: Handover }>()
const { busy, run } = useBusy()
const form = ref<{ bottle: string, to: string, at: string }>()
const shownTime = () => minuteText(handover.at).replace(' ', 'T')
const beginCorrection = () => { form.value = { bottle: handover.bottle, to: handover.to, at: shownTime() } }
const deleteHandover = () => confirm('删除后无法恢复，确定删除该交接吗？') && discard(handover.id)

async function save() {
  const entered = form.value!
  const at = entered.at === shownTime() ? handover.at : toMillis(`${entered.at.slice(0, 16)}:00+08:00`)
  if (!(at <= now())) throw new Hindrance('交接时间不能晚于当前时间。')
  form.value = undefined
  await sendAgain(handover.id, { bottle: labelOf(entered.bottle), to: entered.to, at })
}
</script>

<template>
  <div class="card">
    <b>{{ handover.bottle }} {{ minuteText(handover.at) }} 交给{{ handover.to }}</b>
    <form v-if="form" class="fields" @submit.prevent="run(save)">
      <label class="field">瓶号<input v-model.trim="form.bottle" autocapitalize="characters" autocomplete="off" maxlength="100" required></label>
      <label class="field">接收人<input v-model.trim="form.to" maxlength="60" required></label>
      <label class="field">交接时间<input v-model="form.at" type="datetime-local" required></label>
      <button class="button" :disabled="busy">保存并上传</button>
    </form>
    <NotTaken v-else-if="handover.refused" :some="[handover]">
      <button type="button" class="plain" @click="beginCorrection">更正</button>
      <button type="button" class="plain" @click="deleteHandover">删除</button>
    </NotTaken>
    <p v-else class="note">已存入手机，联网后自动上传。</p>
  </div>
</template>

<style scoped>
.fields { display: flex; flex-direction: column; gap: 10px; }
</style>
