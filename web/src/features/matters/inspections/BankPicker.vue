<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { FormAnswer, FormDefinition } from '@/ui/answers'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { offered } from './questionBanks'

/** 询问提纲: a click adds a question to the interview. Questions already added are not offered again. */
const props = defineProps<{ form?: FormDefinition | null, answers: FormAnswer[], taken: string[], /** Those of a case. */ causes?: readonly string[] }>()
const emit = defineEmits<{ take: [questions: string[]] }>()
const load = useLoad(() => get('/api/question-banks'))
const banks = computed(() => offered(load.data.value ?? [], props.form, props.answers, props.causes))
const chosenBankId = ref<string>()
const bank = computed(() => banks.value.find(one => one.id === chosenBankId.value) ?? banks.value[0])
const unusedQuestions = computed(() => bank.value?.questions.filter(one => !props.taken.includes(one)) ?? [])
</script>

<template>
  <details class="banks" :open="!!causes && banks[0]?.pointedTo">
    <summary>从询问提纲中选择问题</summary>
    <LoadState :load="load">
      <div class="picker">
        <el-select :model-value="bank?.id" aria-label="询问提纲" @update:model-value="(id: string) => { chosenBankId = id }">
          <el-option v-for="one in banks" :key="one.id" :value="one.id"
            :label="one.pointedTo ? `${one.title}（与${causes ? '本案案由' : '答为否的检查项'}有关）` : one.title" />
        </el-select>
        <button v-for="one in unusedQuestions" :key="one" type="button" class="as-link" @click="emit('take', [one])">{{ one }}</button>
        <el-button v-if="unusedQuestions.length" @click="emit('take', unusedQuestions)">全部加入（{{ unusedQuestions.length }} 问）</el-button>
        <p v-else class="hint">该提纲的问题都已加入。</p>
      </div>
    </LoadState>
  </details>
</template>

<style scoped>
summary { padding: var(--gap-2) 0; color: var(--accent); }
.picker { display: flex; flex-direction: column; align-items: flex-start; gap: var(--gap-2); }
.picker .as-link { text-align: left; white-space: normal; }
</style>
