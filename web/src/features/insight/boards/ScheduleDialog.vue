<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { useBoards, type Board } from './board'

/** Schedules a board as a report after each period. The email uses an ordinary subscription, which is created here if the user has none. */
const props = defineProps<{ board: Board }>()
const open = defineModel<boolean>('open', { required: true })
const [router, boards] = [useRouter(), useBoards()]
const kind = 'board.issued'
const rhythm = (['week', 'quarter', 'year'] as const).find(one => props.board.period.toLowerCase().endsWith(one)) ?? 'month'
const model = ref<{ rhythm: Schemas['Rhythm'], address: string }>({ rhythm, address: '' })

const messages = useLoad(() => get('/api/messages/subscriptions'))
const channels = computed(() => messages.data.value?.channels.filter(one => one.kind === 'email' && one.enabled) ?? [])
const subscription = computed(() => messages.data.value?.subscriptions
  .find(one => one.mine && channels.value.some(channel => channel.id === one.channelId) && (!one.kinds.length || one.kinds.includes(kind))))

async function save() {
  const [channel, address] = [channels.value[0], model.value.address.trim()]
  if (channel && address && !subscription.value) {
    await call('POST', '/api/messages/subscriptions', { channelId: channel.id, address, kinds: [kind], leastLevel: '' })
    await messages.reload()
  }
  await call('POST', '/api/board-schedules', { boardId: props.board.id, rhythm: model.value.rhythm })
  boards.changes++
  open.value = false
  await router.push('/board-issues')
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="定时报告" verb="开始" next="立即生成刚结束的一期" :save="save">
    <FormField field="rhythm" label="周期" hint="每期结束后，按您届时的岗位和整个辖区生成 Word 和 Excel 文件，仅限本人下载。">
      <el-radio-group v-model="model.rhythm" aria-label="周期">
        <el-radio-button v-for="({ word }, key) in words.Rhythm" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <p v-if="subscription">报告的网址将发送到 {{ subscription.address }}。邮箱在“消息订阅”中更改。</p>
    <FormField v-else-if="channels.length" v-slot="{ id }" field="address" label="邮箱" hint="邮件内含报告网址，登录后下载；如不填，不发送邮件。">
      <el-input :id="id" v-model="model.address" type="email" />
    </FormField>
    <p v-else-if="messages.data.value" class="hint">系统管理员尚未开通邮件通道，报告仅保存在“定时报告”中。</p>
  </ActionDialog>
</template>
