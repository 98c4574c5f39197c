<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useBusy } from '@/ui/feedback'
import { plainText } from '@/ui/format'

/** The rule of a check. A head of enforcement changes its tolerances, and can try them before saving. */
const props = defineProps<{ check: Schemas['ListCrossChecksCheck'] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const mayEdit = useSession().may('dispatchTasks')
const model = ref({
  tolerances: Object.fromEntries(props.check.tolerances.map(one => [one.name, one.value])),
  paused: props.check.state === 'paused',
})
const body = () => ({ code: props.check.code, ...model.value })
const trialResult = shallowRef<Schemas['TryChecksTried']>()
const shareOf = (part: Schemas['TrialPart']) => trialResult.value?.shares.find(share => share.part === part)
const { busy: isTrying, run } = useBusy()
watch(model, () => { trialResult.value = undefined }, { deep: true })
async function runTrial() {
  trialResult.value = await run(() => call('POST', '/api/cross-checks/try', body()))
}
</script>

<template>
  <ActionDialog v-if="mayEdit" v-model="model" v-model:open="open" :title="plainText(check.title)" verb="保存" wide
    next="保存后重新比对，不再成立的结果自动撤回。" :save="() => call('POST', '/api/cross-checks', body())" @done="emit('done')">
    <p>{{ check.rule }}</p>
    <p class="hint">容差为本系统预设，未经真实数据检验，不作为认定违法的标准。请根据本地查实情况调整。</p>
    <div class="tolerances">
      <FormField v-for="one in check.tolerances" :key="one.name" v-slot="{ id }" :field="one.name" :label="one.name + (one.unit && `（${one.unit}）`)"
        :hint="`原定 ${one.shipped}`">
        <el-input-number :id="id" v-model="model.tolerances[one.name]" :min="0" :value-on-clear="one.shipped" :controls="false" />
      </FormField>
    </div>
    <p>
      <el-button :loading="isTrying" @click="runTrial">试算</el-button>
      <el-checkbox v-model="model.paused" class="paused">停用该比对</el-checkbox>
    </p>
    <section v-if="trialResult" aria-label="试算结果" class="tried">
      <b>试算：{{ trialResult.hits }} 条不符{{ typeof check.open === 'number' ? `（现在待核实 ${check.open} 条）` : '' }}，{{ shareOf('unjudged')?.rows }} 行无法判断。</b>
      <p v-for="note in trialResult.notes" :key="note">{{ note }}</p>
      <p v-for="(one, at) in shareOf('hit')?.first" :key="at">{{ plainText(`${one.party} ${one.period}：${one.sentence}`) }}</p>
    </section>
  </ActionDialog>
  <el-dialog v-else v-model="open" :title="plainText(check.title)" width="min(620px, 94vw)" append-to-body>
    <p>{{ plainText(check.rule) }}</p>
    <p class="hint">预设的容差不是法定标准，也未经真实数据检验，请按本地的查实情况调整。执法机构的负责人可修改。</p>
  </el-dialog>
</template>

<style scoped>
p { margin: 0 0 var(--gap-2); } .paused { margin-left: var(--gap-4); }
.tolerances { display: grid; grid-template-columns: repeat(auto-fill, minmax(170px, 1fr)); gap: 0 var(--gap-3); }
.tried { max-height: 220px; padding: var(--gap-2) var(--gap-3); overflow-y: auto; background: var(--page); font-size: var(--text-table); }
</style>
