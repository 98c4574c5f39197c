<script setup lang="ts">
import { nextTick, ref, watch } from 'vue'
import { call } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import { newId } from '@/ui/newId'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import { lateText, streamText, type OutingView } from './outing'

/** Stream, calls and messages of one task. */
const props = defineProps<{ taskId: string, outing: OutingView }>()
const emit = defineEmits<{ done: [] }>()

const session = useSession()
const isStreamOpen = ref(false)
/** The latest link that the server issued and logged. The user follows the link manually. */
const issuedLink = ref<{ href: string, word: string }>()
const list = ref<HTMLElement>()
const text = ref('')
// The id changes only with the text, so that a retry after a failure counts as the same message.
let id = newId()
watch(text, () => { id = newId() })
watch(() => props.outing.messages.length, () => nextTick(() => list.value?.scrollTo(0, list.value.scrollHeight)), { immediate: true })

async function sendMessage() {
  if (!text.value.trim()) return
  await perform(async () => {
    await call('POST', `/api/tasks/${props.taskId}/messages`, { id, text: text.value })
    text.value = ''
    emit('done')
  })
}
async function dial(personId: string) {
  const answer = await perform(() => call('POST', `/api/tasks/${props.taskId}/calls`, { id: newId(), personId }))
  if (answer) issuedLink.value = { href: `tel:${answer.phone}`, word: `拨打 ${answer.phone}` }
}
async function watchStream() {
  const answer = await perform(() => call('POST', `/api/tasks/${props.taskId}/stream/open`))
  if (answer) issuedLink.value = { href: answer.address, word: '在视频平台打开' }
}
</script>

<template>
  <div class="talk in-column-close">
    <p class="row in-row">
      <b>现场视频</b>
      <template v-if="outing.stream">
        <StateTag v-bind="words.StreamState[outing.stream.state]" /><span class="hint">{{ streamText(outing.stream) }}</span>
        <el-button size="small" @click="watchStream">查看视频</el-button>
      </template>
      <span v-else class="hint">暂无视频</span>
      <el-button v-if="outing.setsStream" size="small" @click="isStreamOpen = true">{{ outing.stream ? '更换或撤下' : '登记地址' }}</el-button>
    </p>
    <p v-if="outing.open && outing.side === 'headquarters'" class="row in-row">
      <b>电话</b><el-button v-for="one in outing.crew" :key="one.personId" size="small" @click="dial(one.personId)">呼叫{{ plainText(one.name) }}</el-button>
    </p>
    <p v-if="issuedLink" class="row in-row" role="status">
      <a :href="issuedLink.href" :target="issuedLink.href.startsWith('http') ? '_blank' : undefined" rel="noopener noreferrer">{{ issuedLink.word }}</a>
      <span class="hint">已记入办理记录</span>
    </p>
    <ol v-if="outing.messages.length" ref="list" tabindex="0" aria-label="消息">
      <li v-for="one in outing.messages" :key="one.id" :class="one.side">
        <small>{{ words.OutingSide[one.side].word }} {{ plainText(one.personName) }} <DateTimeText :value="one.writtenAt" /> {{ lateText(one) }}</small>
        <RouterLink v-if="one.otherTaskId && session.may('watchCrews')" :to="`/tasks/${one.otherTaskId}`">{{ plainText(one.text) }}</RouterLink>
        <template v-else>{{ plainText(one.text) }}</template>
      </li>
    </ol>
    <p v-else class="hint">暂无消息。</p>
    <form v-if="outing.open" class="write" @submit.prevent="sendMessage">
      <el-input v-model="text" maxlength="500" aria-label="消息" placeholder="消息记入任务的办理记录；手机联网时收到" />
      <el-button native-type="submit" :disabled="!text.trim()">发送</el-button>
    </form>
    <RequestForm v-model:open="isStreamOpen" :path="`/api/tasks/${taskId}/stream`" title="现场视频" verb="保存" next="每分钟探测一次是否应答。"
      :extra-body="{ version: outing.stream?.version ?? 0 }" @done="emit('done')" @stale="emit('done')" />
  </div>
</template>

<style scoped>
ol { display: flex; flex-direction: column; gap: 6px; max-height: 260px; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { align-self: flex-start; max-width: 88%; padding: 4px 10px; background: var(--page); border-radius: var(--radius); overflow-wrap: anywhere; }
li.headquarters { align-self: flex-end; background: var(--accent-soft); }
small { display: block; color: var(--ink-2); }
.write { display: flex; gap: var(--gap-2); }
</style>
