<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import StateTag from '../StateTag.vue'
import { useLive } from '../useLive'
import { useLoad } from '../useLoad'
import { plainText, shortText } from '../format'

/** 更正 and 撤回 in the head of an entity's page: the link to them, a pending request, and what was corrected before. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ withdrawn: [is: boolean] }>()
const load = useLoad(() => get(`/api/corrections/of/${props.id}`))
useLive('corrections', () => void load.reload())
watch(() => load.data.value?.withdrawn ?? false, is => emit('withdrawn', is))
const offer = load.data
const pendingOne = computed(() => offer.value?.corrections.find(one => one.state === 'waiting'))
const linkLabel = computed(() => [offer.value?.corrects && '更正', offer.value?.withdraws && '撤回'].filter(Boolean).join('或'))
defineExpose({ reload: load.reload })
</script>

<template>
  <span v-if="offer" class="correction-bar no-print">
    <b v-if="offer.withdrawn" class="gone" role="status">已撤回，不计入台账和统计</b>
    <RouterLink v-if="pendingOne" :to="`/corrections/${pendingOne.id}`" class="waits">{{ pendingOne.summary }}：待批准 ›</RouterLink>
    <RouterLink v-else-if="linkLabel" :to="`/correct/${id}`" class="way">{{ linkLabel }}</RouterLink>
    <el-popover v-else-if="offer.advice.length" trigger="click" :width="340" :persistent="false">
      <template #reference><button type="button" class="as-link">如何更正</button></template>
      <p v-for="line in offer.advice" :key="line">{{ line }}</p>
    </el-popover>
    <el-popover v-if="offer.corrections.length > (pendingOne ? 1 : 0)" trigger="click" :width="380" :persistent="false">
      <template #reference><button type="button" class="as-link">前后对照（{{ offer.corrections.length }}）</button></template>
      <p v-for="one in offer.corrections" :key="one.id" class="earlier">
        <RouterLink :to="`/corrections/${one.id}`">{{ one.summary }}</RouterLink>
        <span class="hint">{{ shortText(one.askedAt) }} {{ plainText(one.askedBy) }}</span>
        <StateTag v-bind="words.CorrectionState[one.state]" />
      </p>
    </el-popover>
  </span>
</template>

<style scoped>
.correction-bar { display: inline-flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); font-size: 13px; }
.correction-bar:empty { display: none; }
.way { padding: 5px 12px; border: 1px solid var(--line); border-radius: var(--radius); color: var(--ink-2); text-decoration: none; }
.way:hover { border-color: var(--accent); color: var(--accent); }
.waits, .gone { padding: 5px 12px; border-radius: var(--radius); }
.waits { background: #fdf6e3; color: var(--near-text); }
.gone { background: #fbeeec; color: var(--overdue-text); }
.earlier { display: flex; align-items: center; justify-content: space-between; gap: var(--gap-2); padding: 3px 0; }
</style>
