<script setup lang="ts">
import { computed, nextTick, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useLive } from '@/ui/useLive'
import { plainText, shortText } from '@/ui/format'
import { online } from '../link/link'
import { discard, isRefused, lettersOf, write } from '../sending/letters'
import NotTaken from '../sending/NotTaken.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Bubbles from './Bubbles.vue'
import { hear, linked, messagesOf, trips } from './trips'
import Writer from './Writer.vue'

const id = String(useRoute().params.id)
const trip = computed(() => trips.value.find(one => one.id === id))
const messages = computed(() => messagesOf(id))
const unsentLetters = computed(() => lettersOf(id).flatMap(one => (one.kind !== 'track' && !messages.value.some(there => there.id === one.id) ? [one] : [])))

const fetchMessages = () => { if (linked()) hear(id).catch(() => {}) }
fetchMessages()
useLive('outings', fetchMessages, 2000)
watch(() => messages.value.length + unsentLetters.value.length, () => nextTick(() => scrollTo(0, document.body.scrollHeight)), { immediate: true })
</script>

<template>
  <Screen :title="trip ? plainText(trip.target) : '消息'" back="/site">
    <template #aside>
      <a v-if="trip?.officePhone" :href="`tel:${trip.officePhone}`" class="plain" @click="write(id, { kind: 'call', text: '呼叫单位' })"><Icon name="call" />单位</a>
    </template>
    <div class="pad">
      <p v-if="!messages.length && !unsentLetters.length" class="hint">暂无消息。此处的消息和拨出的电话都记入任务的办理记录。</p>
      <Bubbles :messages="messages" side="crew">
        <li v-for="one in unsentLetters" :key="one.id" class="own">
          <p :class="isRefused(one) ? 'bad' : 'near'">{{ shortText(one.at) }} {{ isRefused(one) ? '未送达' : '待发' }}</p>
          <p class="written">{{ plainText(one.text) }}</p>
          <NotTaken :some="[one]"><button type="button" class="plain" @click="discard(one.id)">删除</button></NotTaken>
        </li>
      </Bubbles>
      <p v-if="!online" class="note">当前离线，无法接收新消息；已输入的消息暂存于手机，联网后自动发送。</p>
    </div>
    <template #actions><Writer :send="text => write(id, { kind: 'text', text })" /></template>
  </Screen>
</template>
