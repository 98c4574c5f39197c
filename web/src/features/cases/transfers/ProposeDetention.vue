<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import type { CaseFileView } from '../ordinary/case'

/** 提请移送行政拘留, on one of the grounds that the law in force on the day of the act provides for the cause. */
const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const grounds = useLoad(() => get(`/api/cases/${props.file.case.id}/detention-grounds`))
const model = ref({ ground: '', persons: '', noCrime: false, early: '' })
watch(open, now => { if (now) void grounds.reload() })
watch(grounds.data, all => { model.value.ground = all?.find(one => one.fits)?.code ?? '' })
const chosenGround = computed(() => grounds.data.value?.find(one => one.code === model.value.ground))
const hint = computed(() => chosenGround.value?.fits ? chosenGround.value.term ?? undefined
  : grounds.data.value?.some(one => one.fits) ? '所选条文未按案由核对，请查阅原文' : '违法行为目录中，本案的案由没有拘留的规定；选择下列条文前请查阅原文')
const save = () => call('POST', `/api/cases/${props.file.case.id}/propose-detention`, { ...model.value, version: props.file.case.version })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="移送行政拘留" verb="提请移送" next="先由法制机构审核，再报负责人批准" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="ground" label="移送依据" required :hint="hint">
      <el-select :id="id" v-model="model.ground" placeholder="请选择">
        <el-option v-for="one in grounds.data.value" :key="one.code" :value="one.code" :label="`${one.basis}：${one.name}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="persons" label="直接负责的主管人员和其他直接责任人员" required>
      <el-input :id="id" v-model="model.persons" type="textarea" :rows="2" :maxlength="1000" />
    </FormField>
    <FormField v-slot="{ id }" field="noCrime" label="经核查尚不构成犯罪" required><el-switch :id="id" v-model="model.noCrime" /></FormField>
    <FormField v-if="file.case.decision?.noPenalty !== false" v-slot="{ id }" field="early" label="处罚决定前移送的理由" required hint="通常应在作出处罚决定后移送">
      <el-input :id="id" v-model="model.early" type="textarea" :rows="2" :maxlength="500" />
    </FormField>
  </ActionDialog>
</template>
