<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { EntityDetails, Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import PaperPreview from '@/ui/PaperPreview.vue'
import { plainText } from '@/ui/format'
import type { Seizure } from './seizure'

interface Line { freed: boolean, amount?: number | null }

/** 部分解除: selects which lines of the list are released, wholly or by an amount, beside a preview of the decision. */
const props = defineProps<{ file: EntityDetails<Seizure> }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const grounds = ['unrelated', 'corrected', 'decided', 'other'] as const
const blankForm = (): { lines: Line[], ground: Schemas['ReleaseGround'], reason: string } =>
  ({ lines: props.file.thing.held.map(() => ({ freed: false })), ground: 'unrelated', reason: '' })
const model = ref(blankForm())
watch(open, now => { if (now) model.value = blankForm() })

const body = computed(() => ({
  parts: model.value.lines.flatMap((line, at) => (line.freed ? [{ line: at + 1, amount: line.amount ?? null }] : [])),
  ground: model.value.ground,
  reason: model.value.reason,
  version: props.file.version,
}))
const preview = computed(() => props.file.next.find(one => one.act === 'releasePart')?.previewPath)
const describeThing = (at: number) => {
  const thing = props.file.thing.held[at]
  return plainText([thing?.name, thing?.quantity, thing?.model].filter(Boolean).join(' '))
}
const save = () => call('POST', `/api/seizures/${props.file.thing.id}/release-part`, body.value)
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="部分解除" verb="部分解除" next="制作决定书，由承办人送达；其余的期限不变。" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="parts" label="解除的对象" required hint="只解除一项中的一部分的，填写数量">
      <div v-for="(line, at) in model.lines" :key="at" class="line">
        <el-checkbox :id="at ? undefined : id" v-model="line.freed">{{ describeThing(at) }}</el-checkbox>
        <el-input-number v-if="line.freed" v-model="line.amount" :min="0" :controls="false" placeholder="全部" :aria-label="`第${at + 1}项解除的数量`" />
      </div>
    </FormField>
    <FormField v-slot="{ id }" field="ground" label="解除情形" required>
      <el-select :id="id" v-model="model.ground">
        <el-option v-for="ground in grounds" :key="ground" :value="ground" :label="words.ReleaseGround[ground].word" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="理由" required>
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="1000" />
    </FormField>
    <template v-if="preview" #beside><PaperPreview :path="preview" :body="body.parts.length && body.reason.trim() ? body : undefined" /></template>
  </ActionDialog>
</template>

<style scoped>
.line { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--gap-2); }
</style>
