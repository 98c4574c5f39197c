<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'

/** The logger of a site: its identity and the units of its values. */
const props = defineProps<{ file: Schemas['ShowSiteView'] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const initialModel = () => ({
  version: props.file.version, mn: props.file.site.mn ?? '', password: '', labelsEnd: props.file.labelsEnd,
  units: Object.fromEntries(props.file.sending.map(factor => [factor.code, props.file.site.mn ? factor.unit : ''])),
})
const model = ref(initialModel())
watch(open, now => { if (now) model.value = initialModel() })
// A site's first logger has no preselected units: a wrong unit would go unnoticed into ranks and bulletins.
const check = () => ({ units: model.value.mn && Object.values(model.value.units).includes('') ? ['请为每个因子选择报文中的单位。'] : undefined })
const save = () => call('PUT', `/api/sites/${props.file.site.id}/logger`, {
  ...model.value, units: Object.fromEntries(Object.entries(model.value.units).filter(([, unit]) => unit)),
  password: model.value.password || (props.file.site.mn ? null : ''),
})
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="设置数采仪" verb="保存" :save="save" :check="check" wide
    next="单位对此后收到的报文生效。" @done="emit('done')">
    <FormField v-slot="{ id }" field="mn" label="设备唯一标识（MN）" :hint="`按 HJ 212 上传小时数据，系统编码 ST=${file.systemType}。清空即取消数采仪。`">
      <el-input :id="id" v-model="model.mn" />
    </FormField>
    <FormField v-slot="{ id }" field="password" label="访问密码（PW）" :hint="file.site.mn ? '留空表示不修改。' : undefined">
      <el-input :id="id" v-model="model.password" type="password" show-password autocomplete="new-password" />
    </FormField>
    <el-checkbox v-model="model.labelsEnd">报文的数据时间为小时结束时刻（标准规定为开始时刻）</el-checkbox>
    <FormField v-if="file.sending.length" v-slot="{ id }" field="units" label="报文中的单位" required hint="报文不带单位，请按运维人员提供的设置逐项选择。">
      <div :id="id" class="units">
        <label v-for="factor in file.sending" :key="factor.code">
          <span>{{ factor.name }}</span>
          <el-select v-model="model.units[factor.code]" size="small" :aria-label="`${factor.name}的单位`">
            <el-option v-for="unit in factor.units" :key="unit" :value="unit" :label="unit === factor.standard ? `${unit}（缺省）` : unit" />
          </el-select>
        </label>
      </div>
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.units { display: grid; grid-template-columns: repeat(auto-fill, minmax(210px, 1fr)); gap: var(--gap-2) var(--gap-4); }
.units label { display: flex; gap: var(--gap-2); align-items: center; }
.units label > span { flex: 0 0 5em; font-size: var(--text-table); font-weight: 400; }
</style>
