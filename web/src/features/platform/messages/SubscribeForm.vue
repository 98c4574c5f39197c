<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { addressWords, levelWords, type Choices } from './message'

/** A post chooses which notifications it receives; an administrator subscribes a work group's robot to an area. */
const props = defineProps<{ choices: Choices, group?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const open = defineModel<boolean>('open', { required: true })
const divisions = useDivisions()
const emptyForm = () => ({ channelId: '', address: '', kinds: [] as string[], leastLevel: '', group: '', division: divisions.tree[0]?.code ?? '' })
const model = ref(emptyForm())
const channels = computed(() => props.choices.channels.filter(one => props.group || !one.robot))
const chosenChannel = computed(() => channels.value.find(one => one.id === model.value.channelId))

async function save() {
  const { group, division, ...rest } = model.value
  await call('POST', '/api/messages/subscriptions', props.group ? { ...rest, group, division } : rest)
  showSuccess('已订阅')
  model.value = emptyForm()
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="group ? '为工作群订阅' : '新增订阅'" verb="订阅" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="channelId" label="通道" required :hint="channels.length ? undefined : '暂无可用的通道，请系统管理员先建立。'">
      <el-select :id="id" v-model="model.channelId">
        <el-option v-for="one in channels" :key="one.id" :value="one.id" :label="`${plainText(one.name)}（${one.kindWord}${one.enabled ? '' : '，停用'}）`" />
      </el-select>
    </FormField>
    <template v-if="group">
      <FormField v-slot="{ id }" field="group" label="工作群名称" required>
        <el-input :id="id" v-model="model.group" maxlength="50" placeholder="例如：全市监控工作群" />
      </FormField>
      <FormField v-slot="{ id }" field="division" label="关注的区域" required>
        <DivisionSelect :id="id" v-model="model.division" />
      </FormField>
    </template>
    <FormField v-if="chosenChannel && !chosenChannel.robot" v-slot="{ id }" field="address" :label="addressWords(chosenChannel.kind)" required>
      <el-input :id="id" v-model="model.address" />
    </FormField>
    <FormField v-slot="{ id }" field="kinds" label="类别" hint="不选就是全部。">
      <el-select :id="id" v-model="model.kinds" multiple clearable placeholder="全部类别">
        <el-option v-for="kind in choices.kinds" :key="kind.code" :value="kind.code" :label="kind.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="leastLevel" label="级别">
      <el-select :id="id" v-model="model.leastLevel"><el-option v-for="(word, key) in levelWords" :key="key" :value="key" :label="word" /></el-select>
    </FormField>
  </ActionDialog>
</template>
