<script setup lang="ts">
import { ref } from 'vue'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import { sayEach } from './sayEach'

/** Sets the ticked findings aside, or restores them, with a single reason. */
const props = defineProps<{ act: 'set-aside' | 'take-up', word: string, rows: readonly { id: string }[] }>()
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
function onDone(answer: unknown) {
  sayEach(`已${props.word}`, answer as Schemas['DecideEachAnswer'])
  emit('done')
}
</script>

<template>
  <el-button v-if="rows.length" @click="open = true">{{ word }} {{ rows.length }} 项</el-button>
  <RequestForm v-model:open="open" :path="`/api/findings/${act}`" :title="`${word} ${rows.length} 项异常发现`" :verb="word"
    next="每项均记入您的姓名和理由；搁置后不计入综合得分，可恢复。" :extra-body="{ ids: rows.map(row => row.id) }" @done="onDone" />
</template>
