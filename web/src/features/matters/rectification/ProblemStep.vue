<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get, pathOf } from '@/api/client'
import type { Answer } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import type { NextAction } from '@/ui/nextActions'
import { perform as attempt, confirmAction } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { draftOf, headOf } from './drafts'

/** One action on a problem from a list or a campaign: its form opens with the draft, and with the paper beside it. */
const props = defineProps<{ id: string, act: string, word: string, primary?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const file = shallowRef<Answer<'/api/problems/{id}'>>()
const next = shallowRef<NextAction>()
const open = ref(false)

async function openForm() {
  file.value = await get(`/api/problems/${props.id}`)
  next.value = file.value.next.find(one => one.act === props.act)
  if (next.value && !next.value.blocked) open.value = true
  else if (await confirmAction(next.value?.blocked ?? `您当前无法${props.word}，请在问题页面查看办理记录。`, '知道了')) emit('done')
}
</script>

<template>
  <el-button size="small" :type="primary ? 'primary' : 'default'" @click.stop="attempt(openForm)">{{ word }}</el-button>
  <RequestForm v-if="file?.thing && next" v-model:open="open" :path="pathOf(`/api/problems/${id}`, act)"
    :title="`${next.word}：${plainText(headOf(file.thing.matter))}`"
    :verb="next.word" :initial="draftOf(file.thing, act)" :overrides="{ owner: { offers: [file.thing.target] } }" :extra-body="{ version: file.version }"
    :preview="next.previewPath" @done="emit('done')" />
</template>
