<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import QuestionForm from '@/features/insight/analysis/QuestionForm.vue'
import ShapePicker from '@/features/insight/analysis/ShapePicker.vue'
import { firstQuestion, type Days } from '@/features/insight/analysis/question'
import { useDivisions } from '@/frame/divisions'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import QuestionPiece from './QuestionPiece.vue'
import { pieceOf, type Piece } from './board'

/** The question of a piece, with its answer beside it. */
const props = defineProps<{ piece?: Piece, period: Days['period'] }>()
const emit = defineEmits<{ take: [piece: Piece], close: [] }>()
const question = props.piece?.question ?? firstQuestion(useDivisions().area)
const model = ref({ title: props.piece?.title ?? '', ownPeriod: props.piece?.ownPeriod ?? false, question: { ...question } })
const datasets = useLoad(() => get('/api/datasets'))
const previewQuestion = computed(() => (model.value.ownPeriod ? model.value.question : { ...model.value.question, period: props.period, from: null, to: null }))
const save = async () => emit('take', { ...props.piece ?? pieceOf(model.value.question), ...model.value })
</script>

<template>
  <ActionDialog v-model="model" :open="true" :title="piece ? '修改分析' : '添加分析'" verb="添加到看板" :save="save" @update:open="emit('close')">
    <FormField v-slot="{ id }" field="title" label="标题"><el-input :id="id" v-model="model.title" maxlength="40" placeholder="默认使用指标名称" /></FormField>
    <LoadState :load="datasets">
      <template #default="{ data }"><QuestionForm v-model="model.question" :datasets="data" :timeless="!model.ownPeriod" /></template>
    </LoadState>
    <el-checkbox v-model="model.ownPeriod">使用独立时段，不跟随看板</el-checkbox>
    <template #beside>
      <div class="preview">
        <ShapePicker v-model="model.question.shape" />
        <QuestionPiece :title="model.title" :question="previewQuestion" class="shown" />
      </div>
    </template>
  </ActionDialog>
</template>

<style scoped>
.preview { display: flex; flex-direction: column; gap: var(--gap-3); }
.shown { height: 460px; }
</style>
