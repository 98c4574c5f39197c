<script setup lang="ts">
import { ElMessageBox } from 'element-plus'
import { watch } from 'vue'
import { get } from '@/api/client'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { showProblem } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { findNext, type CaseFileView } from '../ordinary/case'
import { tick } from '../ordinary/fits'

/** 提请移送行政拘留, on one of the grounds that the law in force on the day of the act provides for the cause. */
const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const { data: grounds, problem, reload } = useLoad(() => get(`/api/cases/${props.file.case.id}/detention-grounds`))
watch(open, now => { if (now) void reload() })
watch(grounds, now => {
  if (now?.length !== 0 || !open.value) return
  open.value = false
  void ElMessageBox.alert('按行为发生时的法律，本案的案由无行政拘留的规定，无需移送。如案由有误，请先改正案由。', '不能移送行政拘留')
})
watch(problem, now => { if (now) showProblem(now) })

function overrides({ ground }: FormValues): FieldOverrides {
  const all = grounds.value ?? []
  const chosen = all.find(one => one.code === ground)
  const hint = chosen && !chosen.fits ? '本案的依据为自填，请查阅所选条文的原文' : [chosen?.name, chosen?.term].filter(Boolean).join('。拘留期限：')
  const proof = chosen?.needsProof ? { required: true } : null
  return {
    ground: { choices: Object.fromEntries(all.map(one => [one.code, `${one.basis}：${one.name}`])), hint },
    noCrime: { ...tick, required: true },
    circumstances: proof,
    fileIds: proof,
    late: props.file.case.state === 'closed' ? { required: true } : null,
  }
}
</script>

<template>
  <RequestForm v-if="grounds?.length" v-model:open="open" :path="`/api/cases/${file.case.id}/propose-detention`" title="移送行政拘留" verb="提请移送"
    next="先由法制机构审核，再报负责人批准" :known="findNext(file, 'proposeDetention')?.knownPath" :overrides="overrides"
    :extra-body="{ version: file.case.version }" @done="emit('done')" />
</template>
