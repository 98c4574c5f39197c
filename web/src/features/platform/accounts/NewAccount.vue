<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { newPasswordFaults } from '@/features/platform/session/passwordFaults'
import { useDivisions } from '@/frame/divisions'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { emptyPost, outsideRoles, postFaults, postRequest } from './account'
import PostFields from './PostFields.vue'

/** Creates an account for somebody without a personnel file in the bureau: a user from an enterprise or another authority, or an administrator. */
const emit = defineEmits<{ saved: [], cancel: [] }>()
const divisions = useDivisions()
const model = ref({ name: '', userName: '', password: '', post: emptyPost() })

const check = (now: typeof model.value) => ({
  name: now.name.trim() ? undefined : ['请填写姓名'],
  userName: now.userName.trim() ? undefined : ['请填写账号'],
  password: newPasswordFaults(now.password),
  ...postFaults(now.post, 'post.'),
})
const save = () => call('POST', '/api/accounts', {
  userName: model.value.userName.trim(), password: model.value.password, name: model.value.name.trim(), personId: null,
  post: postRequest(model.value.post, divisions.nameOf(model.value.post.division) ?? ''),
})
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :check="check" verb="新建账号" next="本人首次登录后可使用此岗位。" @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="name" label="姓名" required><el-input :id="id" v-model="model.name" /></FormField>
    <FormField v-slot="{ id }" field="userName" label="账号" required><el-input :id="id" v-model="model.userName" autocomplete="off" /></FormField>
    <FormField v-slot="{ id }" field="password" label="初始密码" required hint="须符合登录策略的密码规则。本人首次登录时须修改密码。">
      <el-input :id="id" v-model="model.password" type="password" show-password autocomplete="new-password" />
    </FormField>
    <PostFields v-model="model.post" prefix="post." :roles="outsideRoles" />
  </FormPage>
</template>
