<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import type { Question } from '@/features/insight/analysis/question'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { pathOf, pieceOf, useBoards } from './board'

/** Puts a question on one of the person's boards, or on a new one, and opens it. */
const props = defineProps<{ question: Question, title: string }>()
const open = defineModel<boolean>('open', { required: true })
const [router, boards] = [useRouter(), useBoards()]
const { data: ownBoards } = useLoad(async () => (await get('/api/boards')).filter(one => one.mine))
const model = ref({ boardId: 'new', title: '', heading: props.title.slice(0, 40), ownPeriod: props.question.period === 'days' })

async function save() {
  const { boardId, title, heading, ownPeriod } = model.value
  const period = props.question.period === 'days' ? 'thisMonth' : props.question.period
  const board = boardId === 'new' ? { title, period, pieces: [] } : await get(`/api/boards/${boardId}`)
  const savedBoard = await boards.keep({ ...board, pieces: [...board.pieces, pieceOf(props.question, heading, ownPeriod)] })
  open.value = false
  await router.push(pathOf(savedBoard.id))
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="添加到看板" verb="保存" next="看板可分享、导出，也可定时生成报告" :save="save">
    <FormField v-slot="{ id }" field="boardId" label="放到">
      <el-select :id="id" v-model="model.boardId">
        <el-option value="new" label="新建看板" />
        <el-option v-for="one in ownBoards" :key="one.id" :value="one.id" :label="one.title" />
      </el-select>
    </FormField>
    <FormField v-if="model.boardId === 'new'" v-slot="{ id }" field="title" label="看板名称" required>
      <el-input :id="id" v-model="model.title" maxlength="40" />
    </FormField>
    <FormField v-slot="{ id }" field="heading" label="板块标题"><el-input :id="id" v-model="model.heading" maxlength="40" /></FormField>
    <el-checkbox v-model="model.ownPeriod">固定显示{{ words.AnalysisPeriod[question.period].word }}，不跟随看板的时段</el-checkbox>
  </ActionDialog>
</template>
