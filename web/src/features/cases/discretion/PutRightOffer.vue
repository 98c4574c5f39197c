<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** What the party put right during the visit, offered as 及时改正 (处罚法 art 32, 33). The handler decides whether it counts. */
const props = defineProps<{ recordId: string }>()
const emit = defineEmits<{ taken: [sentence: string] }>()
const record = useLoad(() => get(`/api/inspections/${props.recordId}`))
const corrections = computed(() => record.data.value?.content.putRight?.map(one => one.what.replace(/。$/, '')) ?? [])
const sentence = computed(() => `当事人在检查时当场改正（${corrections.value.join('；')}），见${record.data.value?.number}。`)
</script>

<template>
  <p v-if="corrections.length">
    可考虑及时改正的情节：{{ plainText(sentence) }}
    <RouterLink :to="`/inspections/${recordId}#photos`">查看前后照片</RouterLink> <el-button size="small" @click="emit('taken', sentence)">写入理由</el-button>
  </p>
</template>
