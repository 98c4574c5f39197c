<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import CountyPicker from '@/ui/CountyPicker.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'

/** Sets up forwarding to a platform, or edits the platform given in `file`. */
const props = defineProps<{ file?: { thing: Schemas['ReadRelaysRow'], version: number } }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const relayOptions = useLoad(() => get('/api/relays'), false)

const buildModel = (relay = props.file?.thing) => ({
  name: relay?.name ?? '', address: relay?.address ?? '', port: relay?.port, perMonitor: relay?.perMonitor ?? false,
  answerSeconds: relay?.answerSeconds ?? 10, resends: relay?.resends ?? 3, commands: [...relay?.choice.commands ?? [2011, 2051, 2061, 2031]],
  area: relay && !relay.choice.area.endsWith('00') ? relay.choice.area : null,
  only: relay?.choice.only.join('\n') ?? '', except: relay?.choice.except.join('\n') ?? '',
})
const model = ref(buildModel())
watch(open, now => {
  if (!now) return
  model.value = buildModel()
  void relayOptions.reload()
})

const splitMns = (text: string) => text.split(/[\s,，、;；]+/).filter(Boolean)
const check = (now: typeof model.value) => ({
  name: now.name.trim() ? undefined : ['请填写平台名称'],
  address: now.address.trim() ? undefined : ['请填写 IP 地址'],
  port: now.port ? undefined : ['请填写端口'],
})
function save() {
  const { port, only, except, ...rest } = model.value
  const terms = { ...rest, port: port ?? 0, only: splitMns(only), except: splitMns(except), version: props.file?.version ?? 0 }
  return props.file ? call('POST', `/api/relays/${props.file.thing.id}/change`, terms) : call('POST', '/api/relays', terms)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="file ? '修改转发' : '新增上级平台'" :verb="file ? '保存' : '开始转发'" :save="save" :check="check" wide
    :next="file ? '对尚未发出的报文同样适用' : '从现在收到的报文起转发；以前的可以补发'" @done="emit('done')">
    <FormField v-slot="{ id }" field="name" label="平台名称" required><el-input :id="id" v-model="model.name" maxlength="50" /></FormField>
    <div class="pair">
      <FormField v-slot="{ id }" field="address" label="IP 地址" required :hint="`允许的网段：${relayOptions.data.value?.networks.join('、') || '无'}`">
        <el-input :id="id" v-model="model.address" />
      </FormField>
      <FormField v-slot="{ id }" field="port" label="端口" required hint="平台接收 HJ 212 报文的端口">
        <el-input-number :id="id" v-model="model.port" :controls="false" :precision="0" />
      </FormField>
    </div>
    <FormField v-slot="{ id }" field="commands" label="转发的数据" required>
      <el-select :id="id" v-model="model.commands" multiple>
        <el-option v-for="one in relayOptions.data.value?.uploads" :key="one.command" :value="one.command" :label="`${one.name} ${one.command}`" />
      </el-select>
    </FormField>
    <div class="pair">
      <FormField v-slot="{ id }" field="area" label="地区" hint="不选为整个辖区"><CountyPicker :id="id" v-model="model.area" /></FormField>
      <FormField v-slot="{ id }" field="perMonitor" label="每个 MN 单独连接" hint="平台按连接认设备，或者应答不带 MN 的，请打开">
        <el-switch :id="id" v-model="model.perMonitor" />
      </FormField>
      <FormField v-slot="{ id }" field="only" label="只转发这些 MN" hint="一行一个；不填为地区内的全部">
        <el-input :id="id" v-model="model.only" type="textarea" :rows="2" />
      </FormField>
      <FormField v-slot="{ id }" field="except" label="不转发这些 MN" hint="它们待发的报文也不再发出">
        <el-input :id="id" v-model="model.except" type="textarea" :rows="2" />
      </FormField>
      <FormField v-slot="{ id }" field="answerSeconds" label="等待应答（秒）">
        <el-input-number :id="id" v-model="model.answerSeconds" :min="1" :max="120" :precision="0" :value-on-clear="10" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="resends" label="重发次数">
        <el-input-number :id="id" v-model="model.resends" :min="1" :max="10" :precision="0" :value-on-clear="3" :controls="false" />
      </FormField>
    </div>
  </ActionDialog>
</template>

<style scoped>
.pair { display: grid; grid-template-columns: 1fr 1fr; gap: var(--gap-4); }
</style>
