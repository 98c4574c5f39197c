<script setup lang="ts">
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { catalogue } from '@/frame/catalogue'
import ActionDialog from '@/ui/ActionDialog.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const title = '停用本局不使用的功能'
const purpose = '停用的功能不再出现在菜单、全部功能、搜索和首页的卡片中，随时可以重新启用。'
const { load, open, form, edit } = useSetting('parts', () => get('/api/settings/parts'), view => ({ off: [...view.off] }))
const save = () => call('PUT', '/api/settings/parts', form.value!)
const parts = Object.keys(words.Part) as Schemas['Part'][]
const functionsOf = (part: Schemas['Part']) => Object.values(catalogue).flat().filter(one => one.part === part).map(one => one.title).join('、')
</script>

<template>
  <SettingRow v-slot="{ view }" name="parts" :title="title" :purpose="purpose" verb="选择功能" :load="load" @edit="edit">
    <p>{{ view.off.length ? `已停用：${view.off.map(part => words.Part[part].word).join('、')}` : '全部功能均已启用。' }}</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" :title="title" verb="保存" :save="save" wide @done="load.reload">
    <p>请勾选不使用的功能。数据不会删除，原网址仍可打开；其中仍有期限的事项照常显示在待办中。</p>
    <el-checkbox-group v-model="form.off" aria-label="停用的功能">
      <el-checkbox v-for="part in parts" :key="part" :value="part">
        {{ words.Part[part].word }}<span v-if="functionsOf(part) !== words.Part[part].word" class="hint">（{{ functionsOf(part) }}）</span>
      </el-checkbox>
    </el-checkbox-group>
  </ActionDialog>
</template>

<style scoped>
.el-checkbox { display: flex; height: auto; margin: 8px 0; white-space: normal; } .el-checkbox :deep(.el-checkbox__label) { line-height: 1.4; }
</style>
