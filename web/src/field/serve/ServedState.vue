<script setup lang="ts">
import { computed } from 'vue'
import { shortText } from '@/ui/format'
import { discard } from '../sending/letters'
import NotTaken from '../sending/NotTaken.vue'
import Icon from '../ui/Icon.vue'
import { markUnserved, unsent } from './carried'
import { taken } from './delivery'

/** Shows whether the receipt of a served paper is still on the phone or has reached the server. */
const { about } = defineProps<{ about: string, pictured?: boolean }>()
const letter = computed(() => unsent.value.find(one => one.about === about))
const accepted = computed(() => taken.now.value.find(one => one.about === about))
const sheet = computed(() => `data:image/jpeg;base64,${letter.value?.receipt.sheet}`)

/** Deletes the receipt, so that the paper is listed as awaiting service again. */
async function discardReceipt() {
  const { id, order } = letter.value!
  if (!confirm('是否已保存回证图片并交给承办人？删除后无法恢复。')) return
  if (order) await markUnserved(order.notebookId, true)
  await discard(id)
}
</script>

<template>
  <div v-if="letter || accepted" class="card unprinted">
    <b>{{ (letter ?? accepted)!.word }}</b>
    <b class="with-icon good"><Icon name="done" />{{ shortText(letter?.receipt.at ?? accepted!.at) }} 已送达</b>
    <NotTaken v-if="letter?.refused" :some="[letter]">
      <a :href="sheet" download="送达回证.jpg" class="plain">保存回证</a>
      <button type="button" class="plain" @click="discardReceipt">{{ letter.order ? '删除后重新制作' : '删除后重新送达' }}</button>
    </NotTaken>
    <p v-else-if="letter" class="note">回证已存入手机，联网后自动上传。期限自送达之日起算。</p>
    <p v-else-if="accepted?.obstacle" class="note">回证已上传，请在电脑上的待办中核对：{{ accepted.obstacle }}</p>
    <p v-else>回证已入卷。如记录有误，请在电脑上“更正”。</p>
    <img v-if="letter && pictured" :src="sheet" alt="送达回证">
  </div>
</template>

<style scoped>
img { width: 100%; }
</style>
