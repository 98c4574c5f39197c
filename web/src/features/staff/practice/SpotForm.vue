<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import FormField from '@/ui/FormField.vue'
import { optionsOf } from '@/ui/tone'

/** The fields of one hot spot. */
const spot = defineModel<Schemas['HotSpot']>({ required: true })
const percentModel = (side: 'width' | 'height') => computed({
  get: () => Math.round(spot.value[side] * 100),
  set: value => { spot.value[side] = (value || 1) / 100 },
})
const [width, height] = [percentModel('width'), percentModel('height')]

function removeOption(at: number) {
  const { options, solution } = spot.value
  spot.value = { ...spot.value, options: options.filter((_, each) => each !== at), solution: solution === at ? -1 : solution - Number(solution > at) }
}
</script>

<template>
  <FormField v-slot="{ id }" field="kind" label="类型" hint="隐藏问题不在图上标出，须由学员自行找出。">
    <el-radio-group :id="id" v-model="spot.kind" aria-label="类型" type="button" :options="optionsOf(words.HotSpotKind)" />
  </FormField>
  <FormField v-if="spot.kind === 'fault'" v-slot="{ id }" field="width" label="判定为点中的范围" hint="宽和高占照片的百分比；保存后在图上显示为虚线框。">
    <p class="line">
      宽 <el-input-number :id="id" v-model="width" :min="1" :max="100" /> 高 <el-input-number v-model="height" :min="1" :max="100" aria-label="高" />
    </p>
  </FormField>
  <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="spot.name" maxlength="30" /></FormField>
  <FormField v-slot="{ id }" field="question" label="提问" required><el-input :id="id" v-model="spot.question" maxlength="200" /></FormField>
  <FormField v-slot="{ id }" field="options" label="选项" hint="点选正确的一项。选项对学员随机排序。" required>
    <p v-for="(_, at) in spot.options" :key="at" class="line">
      <el-radio v-model="spot.solution" :value="at">正确</el-radio>
      <el-input :id="at ? undefined : id" v-model="spot.options[at]" maxlength="100" :aria-label="`选项${at + 1}`" />
      <button v-if="spot.options.length > 2" type="button" class="as-link" @click="removeOption(at)">移除</button>
    </p>
    <p v-if="spot.options.length < 6"><button type="button" class="as-link" @click="spot.options.push('')">增加选项</button></p>
  </FormField>
  <FormField v-slot="{ id }" field="explanation" label="解析" hint="结束后向学员显示。">
    <el-input :id="id" v-model="spot.explanation" type="textarea" maxlength="500" />
  </FormField>
</template>

<style scoped>
.line { display: flex; align-items: center; gap: var(--gap-2); margin-bottom: var(--gap-1); white-space: nowrap; }
.el-radio { flex: none; margin: 0; }
</style>
