<script setup lang="ts">
import FormField from '@/ui/FormField.vue'
import PenaltyFields from './PenaltyFields.vue'
import type { BasisTyped } from './pick'

/** 自填依据, inside a FormPage. */
const typed = defineModel<BasisTyped>({ required: true })
const updateTyped = (part: Partial<BasisTyped>) => { typed.value = { ...typed.value, ...part } }
</script>

<template>
  <div class="typed">
    <p class="whole note caution small-text">仅用于本案。不论罚款数额，均须经法制审核确认后方可告知；法制人员将收到将其加入目录的待办。</p>
    <FormField v-slot="{ id }" class="whole" field="typedBasis.name" label="违法行为的名称" required>
      <el-input :id="id" :model-value="typed.name" maxlength="40" placeholder="写入案件名称，例如：在禁养区内从事畜禽养殖" @update:model-value="updateTyped({ name: $event })" />
    </FormField>
    <FormField v-slot="{ id }" class="whole" field="typedBasis.duty" label="违反的条款" required>
      <el-input :id="id" :model-value="typed.duty" maxlength="200" placeholder="例如：某省某条例第20条第1款" @update:model-value="updateTyped({ duty: $event })" />
    </FormField>
    <FormField v-slot="{ id }" class="whole" field="typedBasis.penalty" label="处罚的条款" required>
      <el-input :id="id" :model-value="typed.penalty" maxlength="200" placeholder="例如：某省某条例第45条第2项" @update:model-value="updateTyped({ penalty: $event })" />
    </FormField>
    <PenaltyFields :model-value="typed" field="typedBasis" class="whole" @update:model-value="updateTyped" />
  </div>
</template>

<style scoped>
.typed { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-2) var(--gap-3); align-content: start; }
.whole { grid-column: 1 / -1; }
</style>
